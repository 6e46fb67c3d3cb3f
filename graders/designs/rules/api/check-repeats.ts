import type { Operation } from "../../task/system.ts";
import type { ApiAnswer, ApiNotes } from "../../sheet/api/api-notes.ts";
import type { Casting } from "../../sheet/api/cast-fields.ts";
import { fieldWords, purposeOf } from "../../text/field-purpose.ts";
import type { Objection } from "./objection.ts";
import type { Signature } from "../../sheet/api/read-signatures.ts";
import { IDEMPOTENCY_KEY } from "../../sheet/api/roles.ts";

const SUBJECT = "effect of a repeat";
const TWICE: ApiAnswer = { id: "second-change", text: "a second change" };
const SAME: ApiAnswer = { id: "same-value", text: "nothing, since it sets the same value again" };
const TOGGLE = /\b(?:toggle|flip)\b/;
const RELATIVE = /\b(?:incr?|decr?|(?:in|de)cre(?:ment|ase)|delta|diff|adjust\w*|bump|change by)\b/;
const ABSOLUTE = /\b(?:set|put|replace|remove|delete)\b/;
const VERSION = /\b(?:version|etag|if match|revision|context|clock|seq|sequence|expected)\b/;

/** Setting a value is safe to repeat. Adding to a value or toggling it needs an idempotency key or a version. */
export function checkRepeats(
  asked: Operation,
  written: Signature,
  cast: readonly Casting[],
  notes: ApiNotes,
): Objection[] {
  const { id: operationId, label, essentials } = asked;
  const { name: operation, method = "POST", takes } = written;
  const names = takes.filter(({ place }) => place !== "mention").map(({ name }) => name);
  const words = [...written.words, ...names.flatMap(fieldWords)].join(" ");
  const isToggle = TOGGLE.test(words);
  const isGuarded =
    cast.some(({ role }) => role.name === IDEMPOTENCY_KEY) ||
    takes.some(({ name }) => purposeOf(name) === "key") ||
    VERSION.test(words);
  if (isGuarded || !(isToggle || essentials?.mayRepeat === true)) return [];
  const isRelative = isToggle || RELATIVE.test(words);
  if (!isRelative && (method !== "POST" || ABSOLUTE.test(words))) return [];
  const keys = takes.filter(
    (it) =>
      it.place === "list" &&
      purposeOf(it.name) === undefined &&
      ![RELATIVE, TOGGLE].some((pattern) => pattern.test(fieldWords(it.name).join(" "))) &&
      !cast.some(({ field }) => field === it),
  );
  const safe = [
    ...(isRelative ? [] : [SAME]),
    ...keys.map(({ name }) => ({
      id: `recognized-by ${name}`,
      text: `nothing, since the server recognizes it by ${name}`,
    })),
  ];
  const answer = notes.picked(asked, SUBJECT, [TWICE, ...safe]);
  if (answer !== undefined && answer !== TWICE) return [];
  if (safe.length === 0 || answer === TWICE)
    return [{ rule: "operation-unsafe-to-retry", params: { operation } }];
  const choices = [TWICE, ...safe].map((it) => notes.choice(asked, SUBJECT, it));
  return [{ rule: "ask-repeat-effect", params: { label, operationId, operation }, choices }];
}
