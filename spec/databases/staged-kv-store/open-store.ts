/** Plays a script of `staged-kv-store`. */
import { type Call, equal, perform, type Player } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/databases/staged-kv-store/stub.ts";

export type Method = keyof Stub.StagedStore;
/** The first levels know no time, so neither their steps nor their setup mention it. */
export type Step = Call<Method> & { readonly atMs?: number };
export type Setup = "new StagedStore()" | "new StagedStore(clock)";

/** Snapshots are named "#1", "#2", … in the order in which they were taken. */
export function play(
  Store: new (clock?: Stub.Clock) => Stub.StagedStore,
  setup: Setup,
): Player<Step> {
  const clock = new VirtualClock();
  const store = setup === "new StagedStore()" ? new Store() : new Store(clock);
  const ids = new Map<unknown, string>();
  return (step) => {
    clock.set(step.atMs ?? 0);
    if (step.method === "restore")
      return store.restore(ids.get(step.args[0]) ?? "no such snapshot");
    const answer = perform(store, step);
    if (["set", "setFor", "begin"].includes(step.method)) return undefined;
    if (step.method !== "snapshot") return answer;
    equal(typeof answer, "string", "the type of a snapshot's ID");
    ids.set(`#${ids.size + 1}`, answer as string);
    return `#${ids.size}`;
  };
}
