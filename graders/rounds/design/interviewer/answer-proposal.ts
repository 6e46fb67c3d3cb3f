import type { Requirement, System } from "../../../designs/task/system.ts";
import { scopeAnswer, scopeOf } from "../../../designs/render/scope-answer.ts";
import { listOf } from "../probes/spoken-words.ts";
import { mentioned, topicWords } from "./topic-words.ts";

/*
 * A candidate proposes requirements instead of asking for them. kata only spots keywords, so each reply
 * states the real requirements, and stays true even if a keyword has misled it.
 */

const PROPOSES_SCOPE =
  /\b(?:cover|focus on|scope|features|(?<!non[- ]?)functional|use cases|leave out|leaving out|skip)\b/i;
const LEAVES_OUT = /\b(?:leav(?:e|ing) out|skip|ignore|out of scope|won['’]t|not cover)\b/i;
const MAX_CLARIFICATIONS = 2;

/** The reply to statements about the requirements. Undefined if they touch none. */
export function replyToProposal(
  text: string,
  { system }: { readonly system: System },
): string | undefined {
  const isNamed =
    (words: string) =>
    ({ concept }: Requirement): boolean =>
      mentioned(words, concept.any) !== "";
  const needed = system.requirements.filter((it) => scopeOf(it) === "functional");
  const kept = text
    .split(/(?<=[.;?!])\s+/)
    .map((it) => it.split(LEAVES_OUT)[0])
    .join(" ");
  const said = topicWords(kept);
  const named = needed.filter(
    (it) => isNamed(kept)(it) || [...topicWords(it.id)].some((word) => said.has(word)),
  );
  const qualities = system.requirements
    .filter(({ kind }) => kind === "nonFunctional")
    .filter(isNamed(text));
  const isScope =
    PROPOSES_SCOPE.test(text) || (named.length >= 2 && named.length > qualities.length);
  const missing = needed.filter((it) => !named.includes(it));
  const clarified = system.clarifications
    .filter(({ any }) => !isScope && mentioned(text, any) !== "")
    .slice(0, MAX_CLARIFICATIONS);
  const facts = [...qualities.map(scopeAnswer), ...clarified.map(({ answer }) => answer)];
  if (isScope) return [scopeReply(named, missing), ...optionalNote(system), ...facts].join("\n");
  return facts.length === 0
    ? undefined
    : ["I keep that for your report. These facts may bear on it:", ...facts].join("\n");
}

/** The product's scope is wider than what a round has time for, and the board marks the rest as optional. */
function optionalNote({ design }: System): string[] {
  const labels = Object.entries(design?.requests ?? {})
    .filter(([id]) => design?.coreRequests?.includes(id) === false)
    .map(([, { label }]) => `“${label}”`);
  return labels.length === 0 ? [] : [`In a mock round, it is optional to draw ${listOf(labels)}.`];
}

function scopeReply(named: readonly Requirement[], missing: readonly Requirement[]): string {
  const list = (title: string, some: readonly Requirement[]): string[] =>
    some.length === 0 ? [] : [title, ...some.map(({ text }) => `- ${text}`)];
  return [
    ...list("Yes, I want these:", named),
    ...list(
      named.length === 0 ? "These are the things that I need:" : "The product also needs these:",
      missing,
    ),
    "You may leave out everything else.",
  ].join("\n");
}
