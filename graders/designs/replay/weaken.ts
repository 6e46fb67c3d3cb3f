import { type Design, type Hop, type Path, stepsBefore } from "../design/design.ts";
import { isRecordOfKeys } from "../design/retry-keys.ts";
import type { Attributes } from "../task/attributes.ts";

/** Removes one kind of protection from a step. Undefined if the step has no such protection. */
type Weakening = (hop: Hop, path: Path) => Hop | undefined;

/** The protections against races, retries and crashes, which a replay can show. */
const REPLAYED = {
  guard: (hop) => setIf(hop.verb === "write" || "guard" in hop.attributes, hop, { guard: "none" }),
  key: (hop, path) => setIf(reliesOnKey(hop, path), hop, { key: "none" }),
  id: (hop) =>
    setIf("id" in hop.attributes, hop, { id: "clock", mode: "overwrite", guard: "none" }),
  ack: (hop) => setIf(hop.verb === "deliver", hop, { ack: "before" }),
  commit: (hop) => setIf(hop.attributes.commit === "together", hop, { commit: "separate" }),
  state: (hop) => setIf(hop.attributes.state === "pending", hop, { state: "done" }),
  relay: withoutRelay,
} satisfies Record<string, Weakening>;

/** A timer or a delay this long misses any deadline. */
const YEAR_SECONDS = 365 * 24 * 3_600;

const WEAKENINGS = {
  route: (hop) => setIf("route" in hop.attributes, hop, { route: "any" }),
  ttl: (hop) => setIf("ttl" in hop.attributes, hop, { ttl: "forever" }),
  timer: (hop) =>
    hop.everySeconds === undefined ? undefined : { ...hop, everySeconds: YEAR_SECONDS },
  ...REPLAYED,
  delay: (hop) => setIf(hop.verb === "deliver", hop, { after: `${YEAR_SECONDS}s` }),
} satisfies Record<string, Weakening>;

/** What a step can lose. `step` is the whole step. */
export type Protection = keyof typeof WEAKENINGS | "step";

/** A copy of a design in which one step lacks one protection. */
export interface WeakStep {
  readonly design: Design;
  readonly hop: Hop;
  readonly lacks: Protection;
}

/**
 * Copies of a design that each lack one kind of protection: in one step, and then in a whole request, whose steps may
 * back each other up. All lines stay in place. No copy has working repair jobs, which would hide the other gaps.
 */
export function* weakenedDesigns(design: Design): Generator<Design> {
  const paths = design.paths.map((path) => weakened(path, path.hops, withoutRepair));
  yield { ...design, paths };
  for (const [at, path] of design.paths.entries())
    for (const weaken of Object.values<Weakening>(REPLAYED)) {
      const hops = path.hops.filter((hop) => weaken(hop, path) !== undefined);
      const selections = hops.map((hop) => [hop]);
      if (hops.length > 1) selections.push(hops);
      for (const selected of selections)
        yield { ...design, paths: paths.with(at, weakened(path, selected, weaken)) };
    }
}

/** Copies of a design in which one step of these paths is weaker or missing. The most specific protections come first. */
export function* weakenedSteps(design: Design, paths: readonly Path[]): Generator<WeakStep> {
  const replacing = (path: Path, weak: Path): Design => ({
    ...design,
    paths: design.paths.map((it) => (it === path ? weak : it)),
  });
  for (const lacks of Object.keys(WEAKENINGS) as (keyof typeof WEAKENINGS)[]) {
    const weaken: Weakening = WEAKENINGS[lacks];
    for (const path of paths)
      for (const hop of path.hops.filter((it) => weaken(it, path) !== undefined))
        yield { design: replacing(path, weakened(path, [hop], weaken)), hop, lacks };
  }
  for (const path of paths)
    for (const hop of path.hops) {
      if (path.hops.some(({ parent }) => parent === hop)) continue;
      const hops = path.hops.filter((it) => it !== hop);
      yield { design: replacing(path, { ...path, hops }), hop, lacks: "step" };
    }
}

function weakened(path: Path, selected: readonly Hop[], weaken: Weakening): Path {
  const copies = new Map<Hop | undefined, Hop>();
  for (const hop of path.hops) {
    const weak = (selected.includes(hop) ? weaken(hop, path) : undefined) ?? hop;
    copies.set(hop, { ...weak, parent: copies.get(weak.parent) });
  }
  return { ...path, hops: [...copies.values()] };
}

function setIf(applies: boolean, hop: Hop, attributes: Attributes): Hop | undefined {
  return applies ? { ...hop, attributes: { ...hop.attributes, ...attributes } } : undefined;
}

/** Whether a step has an idempotency key, or writes behind a table of such keys. */
function reliesOnKey(hop: Hop, { hops }: Path): boolean {
  const { key } = hop.attributes;
  if (key !== undefined) return key !== "query";
  return hop.verb === "write" && stepsBefore(hop, hops).some(isRecordOfKeys);
}

function withoutRepair(hop: Hop): Hop | undefined {
  return setIf(hop.verb === "read", hop, { state: "done" });
}

/** Turns an outbox or a change stream into a dual write: the server that wrote the row also takes the relay's step. */
function withoutRelay(hop: Hop, { hops }: Path): Hop | undefined {
  const write = stepsBefore(hop, hops).findLast(
    (it) => it.verb === "write" && it.to === hop.outboxOf && it.outboxOf === undefined,
  );
  if (write === undefined) return undefined;
  const { from, parent, isBeforeReply, everySeconds } = write;
  return { ...hop, from, parent, isBeforeReply, everySeconds, outboxOf: undefined };
}
