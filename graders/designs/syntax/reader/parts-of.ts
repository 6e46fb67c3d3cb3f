import { nodesOf } from "../../model/expressions.ts";
import { rivalOutcomeOf } from "../../model/rival-outcome.ts";
import { isKeyName, rowTestsOf } from "../../model/row-tests.ts";
import type { Access, Script } from "../../model/statement.ts";
import { findName, isSameName } from "../../text/names.ts";
import { isTiming } from "../phrases/timing-phrases.ts";
import { withBareValues } from "./bare-values.ts";
import { dataNamed } from "./find-data.ts";
import { GUARD_COLUMN } from "./parse-state.ts";
import type { ReadStatement } from "./read-statement.ts";
import type { ReadPart, Surroundings } from "./reading.ts";
import { attributesOf } from "./statement-attributes.ts";
import { statementInWords, withQuotedCondition, withStatedValues } from "./statement-in-words.ts";

/**
 * A pseudo-attribute from `SPELLINGS`, set by words such as "in one transaction". It marks all
 * statements of the label as one transaction, and is not stored on the step.
 */
export const IS_TRANSACTION = "isTransaction";

/** What a phrase says of a write, and not of the tables that the write only reads in a join or a subquery. */
const OF_WRITES = new Set(
  "mode guard key column param id state commit shard onConflict".split(" "),
);

/** The operations of one statement of a label. SQL has one for each table. */
export function partsOf(read: ReadStatement, index: number, around: Surroundings): ReadPart[] {
  const { written, statement: state, verb, data = "", code } = read;
  const { pairs = [] } = written;
  const operation = (verb.operation ?? "") as ReadPart["verb"];
  const isAccess = operation === "read" || operation === "write" || operation === "delete";
  const inWords =
    code === undefined && isAccess ? statementInWords(operation, data, state, pairs) : undefined;
  const hasOwnVerb = verb.word?.verb.form === "own";
  return (code ?? [{ operation, data, statement: inWords }]).map((it, at) => {
    const name = it.data ?? "";
    let statement: Access | Script | undefined = it.statement;
    if (statement?.kind === "access") {
      const whole = at === 0 ? withStatedValues(statement, state, pairs) : statement;
      statement = withBareValues(whole, dataNamed(around, name)?.columns ?? []);
    }
    const isOnlyRead = it.operation === "read" && operation !== "read";
    const stated = statedIn(read).filter(([key]) => !isOnlyRead || !OF_WRITES.has(key));
    const attributes = merged(statement, stated, read);
    if (statement?.kind === "access")
      statement = withQuotedCondition(statement, new Map(stated).get("if"));
    return {
      verb: it.operation,
      data: name,
      attributes,
      index,
      hasOwnVerb,
      ...(statement && { statement }),
      ...(at === 0 && state.check !== undefined && { check: state.check }),
    };
  });
}

/** The attributes of a statement's phrases, and then of its brackets. */
function statedIn({
  written,
  statement,
  isCachedByStatus,
}: ReadStatement): (readonly [string, string])[] {
  const { pairs = [] } = written;
  const overridesStatus = isCachedByStatus && pairs.some(([name]) => name === "ttl");
  const phrases = [...statement.attributes].filter(
    ([name]) =>
      !isTiming(name) && name !== IS_TRANSACTION && !(overridesStatus && name === "browser"),
  );
  return [...phrases, ...pairs];
}

/** Joins the attributes that follow from a statement with those that its author states, which win. */
function merged(
  statement: Access | Script | undefined,
  stated: readonly (readonly [string, string])[],
  read: ReadStatement,
): Map<string, string> {
  const own = new Map(stated);
  const derived = statement && { ...claimedGuard(statement, read), ...attributesOf(statement) };
  const { column, ...others } = derived ?? {};
  const attributes = new Map<string, string>([...own, ...Object.entries(others), ...own]);
  // "Update" says less than the values do, if they add to a counter.
  const isWordOnly =
    own.get("mode") === "update" && !read.written.pairs?.some(([name]) => name === "mode");
  if (isWordOnly && derived?.mode === "add") attributes.set("mode", "add");
  const branch = read.statement.attributes.get("if");
  if (derived?.if !== undefined && branch !== undefined)
    attributes.set("if", `${derived.if} and ${branch}`);
  // `column` names the guard's column, unless the step has `key=caller`. Then it is the idempotency key's column.
  const isOwnGuard = own.has("guard") && own.get("guard") !== derived?.guard;
  const guarded = own.get(GUARD_COLUMN) ?? (isOwnGuard ? undefined : column);
  attributes.delete(GUARD_COLUMN);
  if (guarded !== undefined && own.get("key") !== "caller" && !own.has("column"))
    attributes.set("column", guarded);
  if (statement?.kind === "access" && refutesGuard(statement, attributes, read)) {
    attributes.set("guard", "none");
    if (!own.has("column")) attributes.delete("column");
  }
  return attributes;
}

/**
 * Whether code shows that the guard which its author names is none. "Only if a condition holds" does not repair
 * `WHERE until > now()`, and a lone `SET` is one atomic command that checks nothing.
 */
function refutesGuard(
  access: Access,
  attributes: ReadonlyMap<string, string>,
  read: ReadStatement,
): boolean {
  const [guard, column] = [attributes.get("guard"), attributes.get("column")];
  if (access.language === "redis")
    return (
      guard === "atomic" &&
      access.command?.name === "SET" &&
      access.effect === "replace" &&
      !attributes.has("mode") &&
      read.written.joint === ""
    );
  if (access.language !== "sql" || (guard !== "state" && guard !== "atomic")) return false;
  const { equalities, others } = rowTestsOf(access);
  const tested = others.flatMap(nodesOf).flatMap((it) => (it.kind === "column" ? it.name : []));
  const isChanged = (name: string): boolean => access.set.some((it) => isSameName(it.column, name));
  return (
    tested.some(isChanged) &&
    (column === undefined || findName(tested, column) !== undefined) &&
    equalities.every((it) => isKeyName(it.column) && !isChanged(it.column)) &&
    rivalOutcomeOf(access).kind === "passes"
  );
}

/** Without values, kata cannot tell whether a condition stops a rival. It takes "only if stock > 0" at its word. */
function claimedGuard(
  statement: Access | Script,
  read: ReadStatement,
): { guard?: string; column?: string } {
  const isClaimed = read.statement.conditions.some((it) => it.isClaimed);
  if (statement.kind === "script" || !isClaimed || statement.set.some((it) => it.column !== ""))
    return {};
  const [column] = rowTestsOf(statement)
    .others.flatMap(nodesOf)
    .flatMap((it) => (it.kind === "column" && !isKeyName(it.name) ? it.name : []));
  return column === undefined ? {} : { guard: "state", column };
}
