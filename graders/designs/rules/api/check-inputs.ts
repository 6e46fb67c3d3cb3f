import { INPUT_KINDS, type InputKind } from "../../task/essentials.ts";
import type { Operation } from "../../task/system.ts";
import type { ApiNotes } from "../../sheet/api/api-notes.ts";
import { type Casting, modelOf } from "../../sheet/api/cast-fields.ts";
import { fieldWords, isSameField } from "../../text/field-purpose.ts";
import type { Objection } from "./objection.ts";
import type { Field } from "../../sheet/api/read-fields.ts";
import type { Signature } from "../../sheet/api/read-signatures.ts";
import { namesOf } from "../../sheet/api/roles.ts";
import { SUSPICIONS } from "./suspect-inputs.ts";

/** Refuses the inputs that an operation must not take, or asks where a name does not settle it. */
export function checkInputs(
  operation: Operation,
  written: Signature,
  cast: readonly Casting[],
  notes: ApiNotes,
): Objection[] {
  const { id: operationId, label, essentials: { refuses = {} } = {} } = operation;
  return INPUT_KINDS.flatMap((kind): Objection[] => {
    const { certain, possible, harmless, excuse, wrong, answers } = SUSPICIONS[kind];
    const fields = exposedTo(kind, operation, written, cast).filter(
      (it) => harmless?.test(spelled(it)) !== true,
    );
    const refusal = (field: string): Objection[] => [
      { rule: "operation-takes-too-much", params: { operation: written.name, field, kind } },
    ];
    const proven = fields.find((it) => certain?.test(spelled(it)));
    if (proven !== undefined) return refusal(proven.name);
    if (excuse?.test([...written.words, ...written.takes.map(spelled)].join(" "))) return [];
    const suspects = fields.filter(
      (it) =>
        possible.test(spelled(it)) ||
        namesOf(refuses[kind]).some((name) => isSameField(name, it.name)),
    );
    return suspects.flatMap(({ name: field }) => {
      const subject = `value in ${field}`;
      const answer = notes.picked(operation, subject, answers);
      if (answer === wrong) return refusal(field);
      if (answer !== undefined) return [];
      const choices = answers.map((it) => notes.choice(operation, subject, it));
      return {
        rule: "ask-input-value",
        params: { label, operationId, operation: written.name, field },
        choices,
      };
    });
  });
}

/** No operation takes a secret in its URL or a claim. The other kinds depend on the task. */
function exposedTo(
  kind: InputKind,
  operation: Operation,
  written: Signature,
  cast: readonly Casting[],
): Field[] {
  const listed = written.takes.filter(({ place }) => place !== "mention");
  if (kind === "secret") return listed.filter((it) => isInUrl(it, written));
  const isRefused = operation.essentials?.refuses?.[kind] !== undefined;
  const own = listed.filter(({ place }) => place === "list");
  if (kind === "whole" || kind === "stock" || kind === "card") return isRefused ? own : [];
  // Whoever shares a folder names a role, and whoever sets a rule names a plan.
  const isAboutClaims = modelOf(operation)?.takes.some((it) =>
    SUSPICIONS.claim.possible.test(spelled(it)),
  );
  return isRefused || (kind === "claim" && isAboutClaims !== true)
    ? own.filter((it) => !cast.some(({ field }) => field === it))
    : [];
}

/** A browser cannot give a socket a header, so its URL may hold a token. */
function isInUrl({ name, place }: Field, { form, rest, successes }: Signature): boolean {
  const [query = ""] = /^\S*/.exec(rest) ?? [];
  return (
    form === "http" &&
    !successes.includes("101") &&
    (place === "path" || query.split(/[^\w-]/).includes(name))
  );
}

function spelled({ name }: Field): string {
  return fieldWords(name).join(" ");
}
