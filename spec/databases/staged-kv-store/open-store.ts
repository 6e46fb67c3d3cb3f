/** Builds the store that a script is played on. */
import { equal, type Surroundings, withSteps } from "kata/harness";
import type * as Stub from "../../../katas/databases/staged-kv-store/stub.ts";

/** The first levels know no time. */
export interface Setup {
  readonly hasClock?: true | undefined;
}

/** Snapshots are named "#1", "#2", … in the order in which they were taken. */
export function openStore(
  { StagedStore }: Pick<typeof Stub, "StagedStore">,
  { hasClock }: Setup,
  { clock }: Surroundings,
): object {
  const store = hasClock ? new StagedStore(clock) : new StagedStore();
  const ids = new Map<string, string>();
  return withSteps(store, {
    snapshot(): string {
      const id = store.snapshot();
      equal(typeof id, "string", "the type of a snapshot's ID");
      ids.set(`#${ids.size + 1}`, id);
      return `#${ids.size}`;
    },
    restore: (name: string) => store.restore(ids.get(name) ?? "no such snapshot"),
  });
}
