import type { Operation } from "../../task/system.ts";
import { assignBest } from "../../text/assign-best.ts";
import { isSameField, purposeOf } from "../../text/field-purpose.ts";
import type { ApiNotes } from "./api-notes.ts";
import type { Field } from "./read-fields.ts";
import { readSignatures, type Signature } from "./read-signatures.ts";
import {
  fitName,
  fitRole,
  IDEMPOTENCY_KEY,
  isExact,
  namesOf,
  type Role,
  rolesOf,
} from "./roles.ts";

/** A role, and the field that plays it. */
export interface Casting {
  readonly role: Role;
  readonly field: Field | undefined;
  /** If no field does, those that might, and that the candidate has not ruled out. */
  readonly candidates: readonly Field[];
}

/** Gives each role a field of its own: by name, or else by the candidate's answer. */
export function castFields(operation: Operation, written: Signature, notes?: ApiNotes): Casting[] {
  const named = castByName(operation, written);
  const standIn = standInOf(operation, written);
  const taken = new Set(named.values());
  const mayPlay = (role: Role, field: Field): boolean =>
    field === standIn
      ? role.name === IDEMPOTENCY_KEY
      : !taken.has(field) && isFree(operation, written, role, field);
  for (const [role] of [...named].filter(([, field]) => field === undefined)) {
    const answer = notes?.answer(operation, role.name) ?? "";
    const picked = written[role.side].find(
      (it) => isSameField(it.name, answer) && mayPlay(role, it),
    );
    named.set(role, picked);
    taken.add(picked);
  }
  return [...named].map(([role, field]) => ({
    role,
    field,
    candidates: (field === undefined ? written[role.side] : []).filter(
      (it) => mayPlay(role, it) && notes?.denies(operation, role.name, it.name) !== true,
    ),
  }));
}

function castByName(operation: Operation, written: Signature): Map<Role, Field | undefined> {
  // The answer to a message on a socket is a message of its own, which may be written anywhere.
  const roles = rolesOf(operation).filter(
    ({ side }) => side === "takes" || written.form !== "stream",
  );
  const fields = [...written.takes, ...written.returns];
  const standIn = standInOf(operation, written);
  const isStoodFor = ({ side, purposes }: Role): boolean =>
    side === "takes" && purposes.length === 0;
  const fitOf = (role: Role, field: Field): number =>
    written[role.side].includes(field) && (!isEcho(written, field) || isExact(role, field))
      ? fitRole(role, field)
      : 0;
  const partners = assignBest(roles.map((role) => fields.map((field) => fitOf(role, field))));
  const key = fields[partners[roles.findIndex(({ name }) => name === IDEMPOTENCY_KEY)] ?? -1];
  // A client that has made up the ID need not be told what it is.
  const isKnown = (role: Role): boolean =>
    role.side === "returns" &&
    key !== undefined &&
    purposeOf(key.name) === undefined &&
    fitRole(role, key) > 0;
  // A type that is not declared, such as `Record`, holds whatever its name suggests.
  const typeFor = (role: Role): Field | undefined =>
    written.returns.find(
      (it) => role.side === "returns" && /^[A-Z]/.test(it.name) && fitOf(role, it) > 0,
    );
  // `dateRange` holds both dates of a stay, which the definition says by listing "range" for both.
  const bundleFor = (role: Role): Field | undefined =>
    roles
      .map((other, at) => ({ other, field: fields[partners[at] ?? -1] }))
      .find(
        ({ other, field }) =>
          field !== undefined &&
          other.side === role.side &&
          other.purposes.length + role.purposes.length === 0 &&
          role.synonyms.some(
            (it) => it !== "id" && other.synonyms.includes(it) && fitName(field.name, it) > 0,
          ),
      )?.field;
  const standsFor = (role: Role): Field | undefined =>
    (isStoodFor(role) ? standIn : isKnown(role) ? key : typeFor(role)) ?? bundleFor(role);
  return new Map(roles.map((role, at) => [role, fields[partners[at] ?? -1] ?? standsFor(role)]));
}

/** A quote's ID stands for the pickup and the destination, and can make a retry safe too. */
function standInOf({ essentials }: Operation, { takes }: Signature): Field | undefined {
  const names = namesOf(essentials?.standIns).flatMap((it) => [`${it} id`, `${it} token`]);
  return takes.find((it) => names.some((name) => fitName(it.names[0] ?? "", name) > 0));
}

/** A response that repeats a field of the request tells the caller nothing. */
function isEcho({ takes, returns }: Signature, field: Field): boolean {
  return (
    returns.includes(field) &&
    takes.some(({ name }) => name !== "id" && isSameField(name, field.name))
  );
}

/** Whether a field's name leaves open what it is for. */
function isFree(operation: Operation, written: Signature, role: Role, field: Field): boolean {
  if (field.place === "mention" || isEcho(written, field)) return false;
  // A path names the list, and so cannot also say where its page begins.
  if (field.place === "path" && role.purposes.includes("cursor")) return false;
  const purpose = purposeOf(field.names[0] ?? "");
  // The start of a time range may well be called `sinceDate`.
  const isOpen =
    purpose === undefined ||
    (role.side === "takes" && role.purposes.length === 0 && /^(?:cursor|offset)$/.test(purpose));
  const ours = modelOf(operation)?.[role.side] ?? [];
  const hasOtherUse = ours.some(
    (it) => it.place !== "path" && isSameField(it.name, field.name) && fitRole(role, it) === 0,
  );
  return isOpen && !hasOtherUse;
}

const models = new WeakMap<Operation, Signature | undefined>();

/** The definition's own line for an operation. */
export function modelOf(operation: Operation): Signature | undefined {
  if (!models.has(operation))
    models.set(operation, readSignatures(operation.http, 1).signatures[0]);
  return models.get(operation);
}
