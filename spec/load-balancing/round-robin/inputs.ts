/** Scripts of calls for `round-robin`. */
import { arg, call, scripts, type Script, type Step } from "kata/harness";
import { backendId } from "../pools/backend-ids.ts";

export interface Setup {
  /** What the constructor gets. */
  readonly ids?: readonly string[] | undefined;
}

const ids = ["a", "b", "c"];
const id = backendId(5);

export const mixed = scripts<Setup>({
  setup: {
    ids: arg.oneOf([ids, ["b", "a"], ["a"], undefined, [...ids, "d", "e"]], [[], ["a", "b", "a"]]),
  },
  writes: { add: [3, id], remove: [3, id], pick: [6] },
  reads: { size: 1, picks: [2, [6, 3]] },
});

/** Each backend leaves at each point of the rotation. It then stays away, or returns at once. */
export const departures: Script<Setup, Step>[] = ids.flatMap((leaver) =>
  [1, 2, 3, 4].flatMap((before) =>
    [[], [call("add", leaver)]].map((back) => ({
      setup: { ids },
      steps: [call("picks", before), call("remove", leaver), ...back, call("picks", 6)],
    })),
  ),
);
