import { includesName } from "../../text/names.ts";
import { isTiming } from "../phrases/timing-phrases.ts";
import { type Pairs, splitAtBrackets } from "./brackets.ts";
import { type PrintedPart, printPart, printStep, withComment } from "./print-step.ts";
import { dataNamed } from "./find-data.ts";
import type { ReadPart, Reading, Surroundings } from "./reading.ts";
import { splitLabel } from "./split-label.ts";
import { type Token, tokenize } from "./tokenize.ts";
import { isAccess } from "./verb-table.ts";
import { CONDITIONS, LOGIC, NEGATING, STORAGE_TECHNIQUES, TECHNIQUES } from "./word-lists.ts";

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
  const comment = withoutBrackets(
    label,
    written.statements.filter((it) => it.pairs !== undefined).length,
  );
  if (operation?.verb === "" && reading.parts.length === 1)
    return { answer: "", meaning, labels: [withComment("[]", comment)] };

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
        !(index === at && it.about === "words" && operation && isOnlyName(it.words, data)),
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
    return index > 0 ? words : withComment(words, comment);
  });
  return { answer: answer === "[]" ? "" : answer, meaning, labels };
}

/** A label's words without its first pairs of brackets, whose attributes the new label states. */
function withoutBrackets(label: string, count: number): string {
  if (count === 0) return label.trim();
  const { before, after } = splitAtBrackets(label);
  return `${before.trim()} ${withoutBrackets(after, count - 1)}`.trim();
}

/** Whether picking an operation settles doubted words: they have only verbs, nouns and the name of the picked data, as in "acquire lock". */
function isOnlyName(words: string, data: string): boolean {
  const tokens = tokenize(words);
  const isAboutData = ({ text, stem }: Token): boolean =>
    includesName(data, text) ||
    ![CONDITIONS, LOGIC, NEGATING, STORAGE_TECHNIQUES, TECHNIQUES].some((it) => it.has(stem));
  return tokens.every(
    (it) =>
      it.kind !== "duration" && it.kind !== "operator" && it.stem !== "wher" && isAboutData(it),
  );
}
