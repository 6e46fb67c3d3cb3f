import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import type { Assumption } from "../../model/assumption.ts";
import { consumerOf, type Step, stepNameOf } from "../../model/design.ts";
import type { WrittenColumn, WrittenEntity } from "../../model/written-entity.ts";
import type { Finding } from "../../rules/check.ts";
import { hasName } from "../../rules/tables/picked-fields.ts";
import { stepTableOf } from "../../rules/tables/step-columns.ts";
import { columnsOf, uniqueKeys } from "../../rules/tables/unique-keys.ts";
import { STATUS } from "../../rules/writes/column-words.ts";
import { mentionsCaching } from "../../resolve/implied-attributes.ts";
import { callerKeyOf } from "../../resolve/tables/repeated-keys.ts";
import { isId, isRowId } from "../../resolve/tables/column-kinds.ts";
import { purposeOf } from "../../text/field-purpose.ts";
import { isSameName, nameWords } from "../../text/names.ts";

/** A value to try for an attribute that a step does not state. */
export interface Candidate extends Pick<Assumption, "value" | "how"> {
  /** Whether the question omits the failure that this value causes, because that would give away the other answer. */
  readonly hidesBreak?: boolean;
}

/** A step that omits an attribute, with the rule's question about it. */
export interface SilentStep {
  readonly blueprint: Blueprint;
  readonly route: Route;
  readonly step: Step;
  readonly question: Finding;
}

const read = (value: string): Candidate => ({ value, how: "read" });
const safe = (value: string): Candidate => ({ value, how: "safe" });
const plain = (value: string): Candidate => ({ value, how: "plain" });

/**
 * The values to try for each omitted attribute, in order. A value that solves a hard part, such as a transaction, a
 * quorum or a fallback, is never assumed. Attributes that assert something not drawn have no entry, so kata always
 * asks.
 */
export const CANDIDATES: Readonly<Record<string, (step: SilentStep) => Candidate[]>> = {
  guard: (step) => [
    plain(earlierSteps(step).includes(`read ${step.step.name}`) ? "check" : "none"),
  ],
  key: (step) => [...keyInTable(step), plain("none")],
  ttl: () => [plain("forever")],
  route: (step) => [...drawnRoute(step), plain("any")],
  commit: () => [plain("separate")],
  shard: () => [plain("own")],
  copy: () => [plain("nearest")],
  fail: () => [plain("stop")],
  sharedBy: () => [plain("all")],
  mode: (step) => (step.question.topic === "race" ? [] : [plain("overwrite")]),
  // `after` applies to consumers, and `none` to senders: they are asked only at an async arrow, so likely don't
  // wait.
  ack: () => [safe("after"), plain("none")],
  spread: () => [safe("dns")],
  browser: ({ blueprint, route }) => {
    const operation = blueprint.design.keys.operations.get(route.task?.operation ?? "");
    return mentionsCaching(operation?.all ?? "") ? [] : [safe("0s")];
  },
  id: safeId,
  state: likelyStates,
};

function earlierSteps({ route, step }: SilentStep): string[] {
  return route.steps.slice(0, route.steps.indexOf(step)).map(stepNameOf);
}

/**
 * Infers the `key` attribute from the table's unique keys: `caller` for a key that the client sends, or `row` for
 * the ID of a row written earlier.
 */
function keyInTable(silent: SilentStep): Candidate[] {
  const { blueprint, route, step } = silent;
  const table = stepTableOf(blueprint, step)?.table;
  if (step.verb !== "write" || table === undefined || step.attributes.mode === "add") return [];
  if (route.task?.isInternal === false && consumerOf(step) === undefined) {
    const input = blueprint.design.keys.operations.get(route.task.operation ?? "")?.input ?? "";
    const creates = blueprint.data(step.name).writtenBy.includes(route.request ?? "");
    if (creates && callerKeyOf(step, table, input) !== undefined) return [read("caller")];
    if (insertsUniquePair(blueprint, step) || isUniqueByParent(silent, table)) return [read("row")];
    return creates && isUniqueByInput(silent, table) ? [read("caller")] : [];
  }
  // A unique key stops a second insert, but not a second update of the same row.
  const inserts = step.attributes.guard === "unique" || step.attributes.mode === "insert";
  if ((inserts && isUniqueByInput(silent, table)) || isUniqueByParent(silent, table))
    return [read("row")];
  const keys = table.keys.filter(({ kind }) => kind === "primary" || kind === "unique");
  for (const earlier of route.steps.slice(0, route.steps.indexOf(step))) {
    const source = earlier.verb === "write" ? stepTableOf(blueprint, earlier)?.table : undefined;
    if (source === undefined || source === table) continue;
    const own = source.keys.find(({ kind }) => kind === "primary")?.columns.join() ?? "id";
    const id = isSameName(own, "id") ? [...nameWords(source.name), own].join("_") : own;
    if (keys.some(({ columns }) => isSameName(columns.join(), id))) return [read("row")];
  }
  return [];
}

/**
 * Whether an insert has a unique key on a parent row's ID, alone or with the partition key. The parent must not be
 * created by the same request, so that a retry gets the same ID.
 */
function isUniqueByParent({ blueprint, route, step }: SilentStep, table: WrittenEntity): boolean {
  const { guard, mode = guard === "unique" ? "insert" : "" } = step.attributes;
  if (mode !== "insert") return false;
  const isPartitionKey = (name: string): boolean => hasName(step.to.shardKey.split(/\W+/), name);
  const isCreated = (it: Step): boolean =>
    consumerOf(it) === consumerOf(step) &&
    it.attributes.mode !== "update" &&
    (it.attributes.mode === "insert" ||
      !blueprint.data(it.name).isListed ||
      blueprint.data(it.name).writtenBy.includes(route.request ?? ""));
  const created = route.steps.filter((it) => it.verb === "write" && isCreated(it));
  for (const other of route.steps.filter(({ name }) => created.every((it) => it.name !== name))) {
    const parent = stepTableOf(blueprint, other)?.table;
    if (parent === undefined || parent === table) continue;
    const id = [...nameWords(parent.name), "id"].join("_");
    const inherited = parent.columns.map(({ name }) => name).filter((it) => !isSameName(it, "id"));
    const stable = [id, ...inherited.filter(isPartitionKey)];
    const isStable = (name: string): boolean => stable.some((it) => isSameName(it, name));
    if (uniqueKeys(table).some(({ columns }) => hasName(columns, id) && columns.every(isStable)))
      return true;
  }
  return false;
}

/** Whether a unique key consists only of values that a retry repeats: request fields, and optionally the user. */
function isUniqueByInput({ blueprint, route, step }: SilentStep, table: WrittenEntity): boolean {
  const { operations } = blueprint.design.pickable;
  const { inputs = [] } = operations.get(route.task?.operation ?? "") ?? {};
  const { guard, column } = step.attributes;
  // Ignore a bare `id`, which may be a parent's. A non-ID field, such as a name, counts only with `guard=unique`.
  const isSent = (it: WrittenColumn): boolean =>
    hasName(inputs, it.name) && !isSameName(it.name, "id") && (guard === "unique" || isId(it));
  return uniqueKeys(table).some((key) => {
    const columns = columnsOf(table, key).filter(({ name }) => purposeOf(name) !== "user");
    const isMeant = column === undefined || hasName(key.columns, column);
    return isMeant && columns.length > 0 && columns.every(isSent);
  });
}

/** Whether a write inserts a row that is unique by the IDs of other rows, as a review is by its user and its business. */
function insertsUniquePair(blueprint: Blueprint, { name, attributes }: Step): boolean {
  const [main] =
    blueprint.design.keys.model.placements.get(blueprint.data(name).entity ?? "") ?? [];
  const { identity = [] } = main?.entity ?? {};
  if (main === undefined || (attributes.mode ?? "insert") !== "insert") return false;
  const pair = identity
    .filter((it) => it.endsWith("ID") && !isRowId(main.entity, main.table, { name: it }))
    .map((it) => main.roles.get(it));
  const keys = uniqueKeys(main.table).map((key) => columnsOf(main.table, key));
  return keys.some((key) => key.length === 2 && key.every((it) => pair.includes(it)));
}

/** Infers the `route` attribute from the steps: `subscription` for pub/sub, or `registry` for a session lookup. */
function drawnRoute(silent: SilentStep): Candidate[] {
  const { blueprint, step, question } = silent;
  if (question.rule !== "ask-connection-route") return [];
  if (step.from.kind === "bus") return [read("subscription")];
  const isRecord = ({ verb, from, name }: Step): boolean =>
    verb === "write" &&
    from.name === question.params.box &&
    /session|regist|connect|presence/i.test(name) &&
    earlierSteps(silent).includes(`read ${name}`);
  return blueprint.steps.some(isRecord) ? [read("registry")] : [];
}

/** Assumes a UUID if the key's type can hold one, unless generating IDs is one of the problem's challenges. */
function safeId({ blueprint, step, question }: SilentStep): Candidate[] {
  const covered = blueprint.task.challenges?.flatMap(({ covers }) => covers) ?? [];
  if (question.topic !== "ids" || covered.some((it) => it.findings.includes("ids"))) return [];
  const columns = stepTableOf(blueprint, step)?.table.columns ?? [];
  const [key, ...others] = columns.filter((it) => it.isUnique && purposeOf(it.name) !== "key");
  // With several unique columns, the ID in question may be a short code or a natural key.
  if (others.length > 0) return [];
  // A number or a short string cannot hold a UUID.
  return /int|serial|long|num|\(\s*[12]?\d\s*\)/i.test(key?.type ?? "") ? [] : [safe("uuid")];
}

/** The `state` values to try. `pending` needs a status column, and another step that could complete the row. */
function likelyStates(silent: SilentStep): Candidate[] {
  const { blueprint, route, step, question } = silent;
  if (question.rule === "ask-retry-after-crash") return [plain("done")];
  const columns = stepTableOf(blueprint, step)?.table.columns;
  const hasStatus = columns?.some(({ name }) => nameWords(name).some((it) => STATUS.test(it)));
  if (hasStatus === false) return [];
  if (step.verb === "read") return [];
  const isFirst = route.task !== undefined && !earlierSteps(silent).includes(stepNameOf(step));
  const later = isFirst ? blueprint.steps : route.steps.slice(route.steps.indexOf(step));
  const isCompleted = later.some(
    (it) => stepNameOf(it) === stepNameOf(step) && it.line !== step.line,
  );
  if (!isCompleted) return [plain("done")];
  return [{ ...plain("done"), hidesBreak: true }];
}
