import type { System } from "../../designs/task/system.ts";
import type { Worksheet } from "../../designs/sheet/document/parse-worksheet.ts";
import { allMentions } from "../../designs/task/find-concept.ts";
import { meaningfulWords } from "../../designs/text/filler-words.ts";
import { splitItems } from "./split-items.ts";
import type { EstimateGrade } from "../../designs/review/points/estimates/grade-estimates.ts";
import type { Remark } from "../../designs/text/remark.ts";

const SLOT = "estimates";
/** The slots where the estimates should be used. */
const LATER_SLOTS = ["dataModel", "api", "decisions", "bottlenecks"] as const;
const MAX_LISTED = 4;
const MIN_IMPORTANT_POINTS = 3;

/**
 * Remarks on a missing peak estimate and on estimates that are never used. Neither costs points.
 */
export function remarkOnEstimates(
  system: System,
  worksheet: Worksheet,
  rows: readonly EstimateGrade[],
): Remark[] {
  const answered = rows.filter(({ value }) => value !== undefined);
  const [first] = answered;
  if (first === undefined) return [];
  const line = first.line ?? 1;
  const texts = [...worksheet.slots.values()].map(({ body }) => body);
  const hows = answered.map(({ id }) => worksheet.rows.get(id)?.how ?? "");
  const mentionsPeak =
    answered.some(({ id }) => /peak/i.test(id)) ||
    [...texts, ...hows].some((it) => /peak/i.test(it));
  const unused = unusedEstimates(system, worksheet, answered);
  const labels = unused.slice(0, MAX_LISTED).map(({ label }) => label);
  const params = { labels, more: unused.length - labels.length };
  const remarks: Remark[] = [];
  if (!mentionsPeak) remarks.push({ line, slot: SLOT, rule: "estimates-without-peak" });
  if (unused.length > 0) remarks.push({ line, slot: SLOT, rule: "estimates-unused", params });
  return remarks;
}

/**
 * Important answered estimates that no later text mentions, by number or by a quarter of their
 * words.
 */
function unusedEstimates(
  system: System,
  worksheet: Worksheet,
  answered: readonly EstimateGrade[],
): EstimateGrade[] {
  const slots = LATER_SLOTS.flatMap((id) => worksheet.slots.get(id) ?? []);
  const items = slots.flatMap(({ body, line }) => splitItems(body, line));
  if (items.length === 0) return [];
  return answered.filter(({ id, label, points, answer }) => {
    if (points < MIN_IMPORTANT_POINTS) return false;
    const number = /[\d.,]*\d/.exec(answer)?.[0] ?? answer;
    const words = meaningfulWords(`${label} ${system.estimates[id]?.why ?? ""}`);
    return !items.some((item) => {
      if (item.text.includes(number)) return true;
      const mentioned = words.filter((word) => allMentions(item, [word]).length > 0);
      return mentioned.length >= Math.max(2, words.length / 4);
    });
  });
}
