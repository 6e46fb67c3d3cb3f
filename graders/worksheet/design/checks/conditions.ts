import type { Condition } from "../../definition/design-parts.ts";
import { normalizeName } from "../../data-model/match-entities.ts";
import type { Plan, Route } from "../calculate/plan.ts";
import { spreadOf } from "../calculate/shard-key.ts";
import { type Hop, ancestorsOf, isAwaited, isLocal, stepOf } from "../design.ts";
import { nameKey } from "../read/read-access.ts";
import { isAdding, mentions, namesOwner } from "../wording.ts";
import { isBatched } from "./check-hot-keys.ts";
import { isProtected } from "./check-races.ts";

type StepCondition = Extract<Condition, { with: unknown }>;

/** Whether a design has what a definition asks for. */
export function holds(plan: Plan, condition: Condition): boolean {
  if ("with" in condition)
    return condition.isAbsent
      ? offendingHop(plan, condition) === undefined
      : findHop(plan, condition, evidenceOf) !== undefined;
  const { keys, boxes } = plan.design;
  if ("table" in condition) {
    const names = condition.column.map(normalizeName);
    const has = (keys.tables.get(condition.table) ?? []).some(
      ({ name, isUnique }) =>
        names.some((it) => name.includes(it)) && (isUnique || !condition.isUnique),
    );
    return has !== condition.isAbsent;
  }
  if ("operation" in condition) {
    const text = ` ${nameKey(keys.operations.get(condition.operation)?.all ?? "")}`;
    return condition.shows.some((it) => text.includes(` ${nameKey(it)}`)) !== condition.isAbsent;
  }
  if ("data" in condition) {
    const stores = boxes.filter(
      (box) => box.kind !== "cache" && plan.heldBy(box).has(condition.data),
    );
    return stores.some(
      (box) =>
        box.shards === 1 ||
        condition.shardKey.includes(spreadOf(plan, box, condition.data)?.key ?? ""),
    );
  }
  const [mine = [], theirs = []] = condition.noSharedQueue.map((id) =>
    plan
      .route(id)
      ?.hops.filter(({ verb, branch }) => verb === "send" && branch !== "rare")
      .map(({ to }) => to),
  );
  return !mine.some((queue) => theirs.includes(queue));
}

/** A note may be about anything, so as a rule only a step's own message counts against it. */
export function offendingHop(plan: Plan, condition: Condition): Hop | undefined {
  if (!("with" in condition)) return undefined;
  return findHop(plan, condition, ({ text, notes }) =>
    condition.inNotes ? `${text}; ${notes}` : text,
  );
}

/** Whatever is written around a step counts for it. */
function evidenceOf({ text, labels, notes, to }: Hop): string {
  return [text, labels, notes, to.name, to.shardKey].join("; ");
}

function findHop(
  plan: Plan,
  condition: StepCondition,
  textOf: (hop: Hop) => string,
): Hop | undefined {
  const { step, in: place, at, by, how, without, under, before } = condition;
  const fits = (hop: Hop, route: Route): boolean =>
    (step === undefined || stepOf(hop) === step) &&
    (at?.includes(hop.to.kind) ?? true) &&
    (by?.includes(hop.from.kind) ?? true) &&
    (condition.with.length === 0 || mentions(textOf(hop), condition.with)) &&
    (under.length === 0 || mentions(`${hop.labels}; ${hop.text}`, under)) &&
    !mentions(`${hop.labels}; ${hop.text}`, without) &&
    (before.length === 0 || isBefore(hop, before, route)) &&
    (how === undefined || WAYS[how](hop, route));
  return plan.routes
    .filter(({ request = "job" }) => (place ?? request) === request)
    .flatMap((route) => route.hops.find((hop) => fits(hop, route)) ?? [])[0];
}

/** Before the first of these steps, in a message of its own, and not in another branch than it. */
function isBefore(hop: Hop, steps: readonly string[], { hops }: Route): boolean {
  const next = hops.find((it) => steps.includes(stepOf(it)));
  if (next === undefined || next.line === hop.line) return false;
  const isApart = hop.lanes.some(({ block, branch }) =>
    next.lanes.some((it) => it.block === block && it.branch !== branch),
  );
  return !isApart && hops.indexOf(hop) < hops.indexOf(next);
}

/** In the memory of the one machine that gets all requests for its key. */
export function isOwned(hop: Hop): boolean {
  const { shardKey, copies } = hop.to;
  const isRouted = (it: Hop): boolean =>
    namesOwner(`${it.text}; ${it.notes}`) ||
    (it.verb === "send" && (it.to.shardKey !== "" || /\bby\b|\bkey ?[=:]/i.test(it.text))) ||
    (it.verb === "deliver" && it.from.shardKey !== "");
  // Each queue deals its messages out anew.
  const chain = [hop, ...ancestorsOf(hop)];
  const sent = chain.findIndex(({ verb }) => verb === "send");
  const way = sent === -1 ? chain : chain.slice(0, sent + 1);
  return isLocal(hop) && (shardKey !== "" || copies === 1 || way.some(isRouted));
}

const WAYS: Readonly<
  Record<NonNullable<StepCondition["how"]>, (hop: Hop, route: Route) => boolean>
> = {
  awaited: isAwaited,
  later: (hop) => !isAwaited(hop),
  always: ({ branch }) => branch === "always",
  batched: isBatched,
  outbox: (hop) => [hop, ...ancestorsOf(hop)].some(({ outboxOf }) => outboxOf !== undefined),
  local: isLocal,
  owned: isOwned,
  guarded: isProtected,
  adding: ({ text }) => isAdding(text),
};
