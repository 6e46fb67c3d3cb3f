import {
  challengeItemId,
  challengeLine,
  linesFor,
  type Ruling,
  type Worksheet,
  type WorksheetReport,
} from "../../../../graders/designs/index.ts";
import { KataError, notOneOf } from "../../../../graders/model/index.ts";
import type { CliContext } from "../../../context.ts";
import type { ArgsOf } from "../args-of.ts";
import type { WORKSHEET_GRADE } from "./usage.ts";

/**
 * Builds overrides from `--accept id=line` and `--reject id`, each with the text of its line. A reason may follow a
 * colon.
 * @param report the grade without these overrides
 * @throws KataError `bad-option`
 */
export function rulingsFromOptions(
  ctx: CliContext,
  { accept = [], reject = [], by, rulings: groupFile }: ArgsOf<typeof WORKSHEET_GRADE>,
  worksheet: Worksheet,
  report: WorksheetReport,
): Ruling[] {
  const login = ctx.env["USER"] ?? ctx.env["LOGNAME"] ?? ctx.env["USERNAME"];
  // A group's override needs its reviewer's name. A dispute on the user's own worksheet does not.
  const reviewer = by ?? login ?? (groupFile === undefined ? "the author" : "");
  const { design } = report;
  const challenges = design.challenges.map(({ id, state }) => ({
    id: challengeItemId(id),
    state,
    line: challengeLine(worksheet, design, id),
  }));
  const points = [...challenges, ...report.expectations];

  const rule = (ruling: Ruling["ruling"], given: string): Ruling => {
    const badOption = (why: string): KataError =>
      new KataError("bad-option", {
        option: `--${ruling}`,
        value: `"${given}"`,
        why,
        command: "worksheet grade",
      });
    const [target = "", reason = ""] = given.split(/:(.*)/s).map((it) => it.trim());
    const [written = "", named] = target.split("=");
    // Also accepts a challenge's ID without its prefix, which is how a report prints it.
    const id = challenges.find((it) => it.id === challengeItemId(written))?.id ?? written;
    const point = points.find((it) => it.id === id);
    if (point === undefined) {
      throw notOneOf("worksheet grade", `--${ruling}`, given, suggestedIds(id, points));
    }
    const lines = linesFor(worksheet, id);
    const line = named === undefined ? point.line : Number(named);
    const text = lines.find((it) => it.line === line)?.text;
    if (text === undefined) {
      const [first, last] = [lines[0]?.line, lines.at(-1)?.line];
      if (first === undefined) throw badOption("nothing is written in that part of the worksheet");
      const nameLine = `name a line with text in that part, ${first} to ${last}: ${id}=${first}`;
      const isPassed = challenges.find((it) => it.id === id)?.state === "passed";
      throw badOption(
        isPassed ? `that challenge passes. To override it anyway, ${nameLine}` : nameLine,
      );
    }
    if (reviewer === "") throw badOption("name the reviewer: --by <name>");
    const at = ctx.now().toISOString();
    return {
      id,
      ruling,
      by: reviewer,
      at,
      ...(reason !== "" && { reason }),
      text,
      system: report.system,
    };
  };

  return [...accept.map((it) => rule("accept", it)), ...reject.map((it) => rule("reject", it))];
}

/** The IDs in the same part of the worksheet as `id`, or all IDs if there is no such part. */
function suggestedIds(id: string, points: readonly { readonly id: string }[]): string[] {
  const ids = [...new Set(points.map((it) => it.id))];
  const inPart = ids.filter((it) => it.startsWith(`${id.split(".")[0]}.`));
  return inPart.length > 0 ? inPart : ids;
}
