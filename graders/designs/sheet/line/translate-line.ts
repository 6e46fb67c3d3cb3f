import { meaningfulWords } from "../../text/filler-words.ts";
import { includesName } from "../../text/names.ts";
import { parseMessage } from "../drawing/step-label.ts";
import { NEGATION, stemsOf } from "../phrases/find-phrases.ts";
import { type AppliedLine, applyLine } from "./apply-line.ts";
import { phrasesFor, replaceUnread } from "./complete-line.ts";
import { ARROW, readLine, tidyLine, withoutReasons } from "./read-line.ts";
import { readOperation, verbFor } from "./read-operation.ts";
import { readSentence } from "./read-sentence.ts";
import { lineOf, type LinePlace, PLACEHOLDER, printLine } from "./step-line.ts";

const SAME_TRANSACTION =
  /\b(?:in )?(?:the same|one|a single|same) (?:\w+ )?(?:transaction|txn|tx|commit)\b/i;
const LINK_WORD =
  /^(?:after|via|through|using|use|only|just|say|rows?|times|two|three|four|five|ten)$/;
const HEDGE =
  /\b(?:maybe|perhaps|either|or(?! nothing)|too \w+|wrong|bad|overkill|unnecessary)\b|\w\?$|^(?:drop|remove|skip) the /i;

/** Applies a line in the user's own words, if they have one clear meaning. `draft` is that meaning with slots to fill. */
export function translateLine(
  written: string,
  start: LinePlace,
): AppliedLine & { readonly draft?: string } {
  const [typed, old] = [tidyLine(written), printLine(lineOf(start))];
  const exact = applyLine(typed, start);
  const isExact = exact.result && (ARROW.test(typed) || readLine(typed, start).unread.length === 0);
  if (isExact || PLACEHOLDER.test(typed) || !start.dialect.parse("")) return exact;
  const isAppended = old !== "" && [" ", ","].some((it) => typed.startsWith(old + it));
  const own = isAppended ? typed.slice(old.length).replace(/^[ ,]+/, "") : typed.replace(ARROW, "");
  const [head = ""] = ARROW.exec(typed) ?? [];
  const isRewritten = head !== "" || (!isAppended && readOperation(own, start) !== undefined);
  const sentence = readSentence(withoutReasons(own), isRewritten ? { ...start, at: 0 } : start);
  let [said, place] = [sentence ? head + sentence : withoutReasons(typed), start];
  if (sentence && head === "" && typeof start.at !== "number") {
    const writes = [old, sentence].every((it) => verbFor(it.split(" ")[0] ?? "") === "write");
    if (
      writes &&
      !includesName(old, sentence.split(" ")[1] ?? "") &&
      (SAME_TRANSACTION.test(own) || /outbox/.test(own))
    )
      said = `${old} + ${sentence.replace(SAME_TRANSACTION, "")}`;
    else if (!isRewritten)
      place = { ...start, at: start.diagram.steps.indexOf(start.at) + 1, part: undefined };
  }
  const phrased = inPhrases(said, place);
  if (phrased === undefined) return exact;
  const { line, terms } = phrased;
  if (PLACEHOLDER.test(line))
    return place === start ? { ...applyLine(line, place), draft: line } : exact;
  const { result, notes } = applyLine(line, place);
  // Words that were only left out say nothing, and an unknown noun is no new table.
  const isGuess = notes.some(({ rule, params }) =>
    rule === "unchanged"
      ? terms.length === 0
      : rule === "new-data" && !sentence && params.name !== "outbox",
  );
  if (result === undefined || isGuess) return exact;

  const { from, to, text: message } = result.at;
  const name = leftOut(own, [
    ...terms,
    ...stemsOf(`${from} ${to} ${line} ${sentence ? (SAME_TRANSACTION.exec(own)?.[0] ?? "") : ""}`),
  ]);
  const all =
    place === start ? notes : notes.toSpliced(0, 0, { rule: "new-step", params: { name: old } });
  if (name === "") return { result, notes: all };
  const earlier =
    place === start && notes.every(({ rule }) => rule !== "removed")
      ? parseMessage(message).comment
      : "";
  const commented = applyLine(`${line} [] ${earlier} ${own.replace(/[[\]+%]/g, " ")}`, place);
  return {
    result: commented.result ?? result,
    notes: [...all, { rule: "left-out", params: { name } }],
  };
}

/** Replaces unknown words by their phrases, and drops those without a term. Undefined if the user has to pick. */
function inPhrases(typed: string, place: LinePlace): { line: string; terms: string[] } | undefined {
  let line = tidyLine(typed);
  const terms: string[] = [];
  for (const unread of readLine(line, place).unread.toReversed()) {
    const { words } = unread;
    const [best] = phrasesFor(line, { ...readLine(line, place), unread: [unread] }, place);
    const hasTerm = best?.terms?.length;
    if (words.startsWith("[") || HEDGE.test(words)) return undefined;
    if (hasTerm ? best.isAmbiguous : words.search(NEGATION) >= 0) return undefined;
    line = hasTerm ? best.line : replaceUnread(line, words, "");
    terms.push(...(best?.terms ?? []));
  }
  return { line: line.replace(/[ ,]+$/, ""), terms };
}

/** The runs of words whose stems were not read. */
function leftOut(text: string, read: readonly string[]): string {
  const plain = withoutReasons(text);
  const isRead = (word: string): boolean =>
    meaningfulWords(word).length > 0 &&
    plain.includes(word) &&
    stemsOf(word).every((it) => read.includes(it));
  const runs = text.replace(/[^ ,]+/g, (word) => (isRead(word) ? "," : word)).split(/ *, */);
  return runs
    .filter((run) => meaningfulWords(run).some((it) => !verbFor(it) && !LINK_WORD.test(it)))
    .join(" … ");
}
