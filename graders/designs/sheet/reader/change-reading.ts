import { includesName } from "../../text/names.ts";
import { isTiming } from "../phrases/timing-phrases.ts";
import type { Pairs } from "./brackets.ts";
import { type PrintedPart, printPart, printStep } from "./print-step.ts";
import { dataNamed } from "./read-data.ts";
import type { ReadPart, Reading, Surroundings } from "./reading.ts";
import { splitLabel } from "./split-label.ts";
import { isAccess } from "./verb-table.ts";

/** One answer to a reading's first doubt. Without any change, the doubted words become a comment. */
export interface Change {
  readonly meaning: string;
  readonly operation?: Pick<ReadPart, "verb" | "data">;
  /** An operation to add after the doubted one. */
  readonly further?: Pick<ReadPart, "verb" | "data">;
  /** Attributes or timing to add. */
  readonly pairs?: Pairs;
  /** Whether each operation becomes a step of its own. */
  readonly isSplit?: boolean;
}

export interface OfferedReading {
  /** The step in readable form. Empty for a plain call. */
  readonly answer: string;
  readonly meaning: string;
  /** The label of each step that replaces the doubtful one. The user's words stay as the comment. */
  readonly labels: readonly string[];
}

/** The label that a change makes of a doubtful label. The words of later doubts stay in it, and are asked about next. */
export function applyChange(
  change: Change,
  label: string,
  reading: Reading,
  around: Surroundings,
): OfferedReading {
  const { meaning, operation, further, pairs = [], isSplit = false } = change;
  const [doubt, ...later] = reading.doubts;
  const at = doubt?.part ?? 0;
  const written = splitLabel(label);
  const comment = [
    written.statements.map(({ joint, words }) => `${joint} ${words}`).join(" "),
    written.comment,
  ]
    .join(" ")
    .trim()
    .replace(/\s+/g, " ")
    .replaceAll(" ,", ",");
  if (operation?.verb === "" && reading.parts.length === 1)
    return { answer: "", meaning, labels: [`[] ${comment}`.trim()] };

  const timing = new Map([...reading.timing, ...pairs.filter(([name]) => isTiming(name))]);
  const parts: (PrintedPart & { readonly open: string })[] = [];
  for (const [index, part] of reading.parts.entries()) {
    const { verb, data } = (index === at && operation) || part;
    const attributes = new Map([
      ...part.attributes,
      ...(index === at ? pairs.filter(([name]) => !isTiming(name)) : []),
    ]);
    if (verb !== part.verb && part.verb !== "") attributes.delete("mode");
    const own = later.filter(
      (it) =>
        it.part === index &&
        !(index === at && data !== "" && it.about === "words" && isOnlyName(it.words, data)),
    );
    const isUnread = own.some(({ about }) => about === "operation" || about === "data");
    const open = own
      .filter(({ about }) => about === "words" || about === "condition")
      .map(({ words }) => words);
    const isNewData = isAccess(verb) && dataNamed(around, data) === undefined;
    if (isUnread)
      parts.push({
        verb: "",
        data: "",
        attributes: new Map(written.statements[part.index]?.pairs),
        open: written.statements[part.index]?.words ?? "",
      });
    else if (verb !== "" || index === 0)
      parts.push({ verb, data, attributes, isNewData, open: open.join(", ") });
    if (index === at && further) parts.push({ ...further, attributes: new Map(), open: "" });
  }
  const steps = isSplit ? parts.map((part) => [part]) : [parts];
  const answer = steps.map((it) => printStep({ parts: it, timing })).join(", then ");
  const keepsJoint = later.some(({ about }) => about === "transaction") && !isSplit;
  const labels = steps.map((step, index) => {
    const when = printStep({
      parts: [{ verb: "", data: "", attributes: new Map() }],
      timing,
    }).replace("[]", "");
    const texts = step.map((part, n) =>
      printPart(part, [n === 0 ? when : "", part.open].filter(Boolean).join(", ")),
    );
    const words = texts.join(keepsJoint && texts.every((it) => !it.endsWith("]")) ? "; " : " + ");
    return index > 0 || comment === "" ? words : `${words} // ${comment}`;
  });
  return { answer: answer === "[]" ? "" : answer, meaning, labels };
}

/** Whether doubted words such as "acquire lock" are settled by the data that was picked for them, such as `locks`. */
function isOnlyName(words: string, data: string): boolean {
  return includesName(words, data) && !/\d/.test(words);
}
