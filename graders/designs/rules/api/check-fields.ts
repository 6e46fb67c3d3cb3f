import type { Operation } from "../../task/system.ts";
import type { ApiNotes } from "../../sheet/api/api-notes.ts";
import type { Casting } from "../../sheet/api/cast-fields.ts";
import { purposeOf } from "../../text/field-purpose.ts";
import type { Objection } from "./objection.ts";
import type { Signature } from "../../sheet/api/read-signatures.ts";
import { CURSOR, IDEMPOTENCY_KEY, PAGE_SIZE, type Role } from "../../sheet/api/roles.ts";

/** For each role that no field plays: the question which does, or else what is missing. */
export function checkFields(
  asked: Operation,
  written: Signature,
  cast: readonly Casting[],
  notes: ApiNotes,
): Objection[] {
  const { id: operationId, label, essentials } = asked;
  const operation = written.name;
  const offset = written.takes.find(({ name }) => purposeOf(name) === "offset");
  const hasCursor = written.takes.some(({ name }) => purposeOf(name) === "cursor");
  const byOffset: Objection | undefined = offset && {
    rule: "operation-pages-by-offset",
    params: { operation, field: offset.name },
  };
  return cast.flatMap(({ role, field, candidates }): Objection | [] => {
    if (field !== undefined) {
      const isShifted = role.name === PAGE_SIZE && essentials?.isChanging === true && !hasCursor;
      return (isShifted && byOffset) || [];
    }
    if (candidates.length === 0) return (role.name === CURSOR && byOffset) || lackOf(role, written);
    const names = candidates.map(({ name }) => name);
    return {
      rule: role.side === "takes" ? "ask-operation-input" : "ask-operation-output",
      params: { label, operationId, operation, role: role.name },
      choices: notes.choices(asked, role.name, names),
    };
  });
}

function lackOf({ name: role, side }: Role, { name: operation, takes }: Signature): Objection {
  if (side === "returns") return { rule: "operation-lacks-output", params: { operation, role } };
  if (role === IDEMPOTENCY_KEY) return { rule: "operation-unsafe-to-retry", params: { operation } };
  if (role === CURSOR && takes.some(({ name }) => purposeOf(name) === "limit"))
    return { rule: "operation-lacks-cursor", params: { operation } };
  return role === CURSOR || role === PAGE_SIZE
    ? { rule: "operation-returns-everything", params: { operation } }
    : { rule: "operation-lacks-input", params: { operation, role } };
}
