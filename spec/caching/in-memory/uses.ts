/** Uses of a key that a cache may take for a miss, or for no change. */
import { call, type Call, type Script } from "kata/harness";

/** In a cache with room for two, "a" is read or set to the value that it has. Then a third key arrives. */
export function quietUses<Setup>(setup: Setup): Script<Setup, Call>[] {
  return [undefined, null, 0, "", false, { id: 1 }].flatMap((value) =>
    [call("get", "a"), call("set", "a", value)].map((use) => ({
      setup,
      steps: [
        call("set", "a", value),
        call("set", "b", value),
        use,
        call("set", "c", value),
        call("get", "a"),
        call("delete", "a"),
        call("delete", "b"),
      ],
    })),
  );
}
