/** Scripts of calls for `health-checked-pool`. */
import { arg, awkward, callAt, type Script, scripts, type Step } from "kata/harness";
import { backendId, numberedIds, UNUSUAL_IDS } from "../pools/backend-ids.ts";

export interface Setup {
  /** The backends that are added first. */
  readonly backends: readonly string[];
  readonly rise?: number | undefined;
  readonly fall?: number | undefined;
  readonly sessionIdleMs?: number | undefined;
}
type Story = Script<Setup, Step>;

const id = arg.oneOf(["a", "b", "c"], UNUSUAL_IDS);
const session = arg.key(["alice", "bob", "carol"], ["Alice", "a", "0", "é"]);
const flag = arg.each([false, true]);

/** Once all of 300 backends drain, only a binding can answer a pick. */
const ids = numberedIds(300);
const picks = ids.map((_, i) => callAt(0, "pick", `s${i}`));
const largePool: Story = {
  setup: { backends: ids },
  steps: [...picks, ...ids.map((each) => callAt(0, "drain", each, true)), ...picks],
};

export const mixed = scripts<Setup>({
  setup: {
    backends: [["a", "b"], [], ["a"], ["c", "a", "b"]],
    rise: [1, 2],
    fall: [1, 2],
    sessionIdleMs: arg.integer(1, 2 ** 32 + 1, [100, 1_000]),
  },
  writes: {
    pick: [8, session],
    report: [7, id, flag],
    drain: [3, id, flag],
    remove: [1, id],
    add: [2, id],
  },
  reads: { state: [1, id], pick: [1, session], pickWithoutSession: [3] },
  gapsMs: [0, 0, 0, 0, 1, 49, 50],
  maxSteps: 50,
  stories: [largePool],
});

export const checks = mixed.only("report", "drain", "remove", "add", "state").with({
  setup: {
    backends: [["a"]],
    rise: arg.optional(arg.wide([1, 3, 4], awkward.count(1, 12))),
    fall: arg.optional(arg.wide([1, 2, 4], awkward.count(1, 12))),
  },
  writes: { report: [20, ["a", "a", "a", "b"], flag], drain: [4, ["a", "a", "b"], flag] },
  reads: { state: [3, id] },
  maxSteps: 80,
  stories: [5, 49].map((count) => ({
    setup: { backends: ["a"], rise: count + 1, fall: count },
    steps: Array.from({ length: 2 * count + 1 }, (_, i) => callAt(0, "report", "a", i >= count)),
  })),
});

/** Alice is bound to "a", which then drains: she gets "a" exactly as long as her binding lasts. */
function aliceOnA(options: Omit<Setup, "backends">, steps: Step[]): Story {
  const before = [callAt(0, "pick", "alice"), callAt(0, "drain", "a", true)];
  return { setup: { backends: ["a"], rise: 1, fall: 1, ...options }, steps: [...before, ...steps] };
}

/** "a" fails and recovers. Alice may pick in between, and there may be another backend for her. */
export const sticking = mixed.with({
  stories: [0, 110].flatMap((atMs) =>
    [[], [callAt(0, "add", "b")]].flatMap((others) =>
      [[], [callAt(atMs, "pick", "alice")], [callAt(atMs, "pick", "bob")]].map((during) =>
        aliceOnA({ sessionIdleMs: 100 }, [
          ...others,
          callAt(atMs / 2, "pick", "alice"),
          callAt(atMs, "report", "a", false),
          ...during,
          callAt(atMs, "report", "a", true),
          callAt(atMs, "pick", "alice"),
        ]),
      ),
    ),
  ),
});

/** Alice returns just in time twice, then just too late. Bob may pick in between. */
export const expiring = mixed.only("pick", "drain").with({
  stories: [{ sessionIdleMs: 100 }, {}, { sessionIdleMs: 2 ** 32 }].flatMap((options) => {
    const { sessionIdleMs: ms = 600_000 } = options;
    const alice = [ms - 1, 2 * ms - 2, 3 * ms - 2].map((atMs) => callAt(atMs, "pick", "alice"));
    const bob = [1, 2, 3, 4, 5].map((halves) => callAt((halves * ms) / 2, "pick", "bob"));
    const soonAgain = [1, ms].map((atMs) => callAt(atMs, "pick", "alice"));
    return [alice, [...alice, ...bob].toSorted((a, b) => a.atMs - b.atMs), soonAgain].map((steps) =>
      aliceOnA(options, [callAt(0, "add", "b"), ...steps]),
    );
  }),
});

/** New work, while a draining backend fails and recovers, which leaves eligibility unchanged. */
export const rotating = mixed.with({
  writes: { pick: [12, arg.newId()], report: [2, id, flag], drain: [1, id, flag] },
  reads: { pick: [0], pickWithoutSession: [12] },
  stories: [
    {
      setup: { backends: ["a", "b", "c"], rise: 1, fall: 1 },
      steps: [false, true, false].flatMap((ok) => [
        callAt(0, "drain", "a", true),
        callAt(0, "report", "a", ok),
        callAt(0, "pickWithoutSession"),
      ]),
    },
  ],
});

export const rejoining = mixed.with({
  writes: { remove: [3, ["a"]], add: [5, ["a"]] },
  stories: [
    aliceOnA({}, [
      callAt(0, "remove", "a"),
      callAt(0, "add", "a"),
      callAt(0, "state", "a"),
      callAt(0, "drain", "a", true),
      callAt(0, "pick", "alice"),
    ]),
  ],
});

export const oddIds = mixed.with({ hostileKeys: true, writes: { add: [4, backendId(3)] } });
