import fc from "fast-check";
import { expect, test } from "vitest";
import { calm } from "./calm.ts";
import type { Fault } from "./scenario.ts";
import { simulate } from "./simulate.ts";
import type { CreateNode, Json } from "./node.ts";
import type { Scenario } from "./scenario.ts";
import { concretize, ddmin, shrinkScenario, trimScenario } from "./shrink-scenario.ts";

test("ddmin finds exactly the items that are needed, in their order", () => {
  const needed = fc.uniqueArray(fc.nat(39), { maxLength: 5 });
  fc.assert(
    fc.property(needed, (wanted) => {
      const items = Array.from({ length: 40 }, (_, i) => i);
      const kept = ddmin(items, (some) => wanted.every((item) => some.includes(item)));
      expect(kept).toEqual(wanted.toSorted((a, b) => a - b));
    }),
  );
});

/** Each node repeatedly sends a counter to the others. */
const talker: CreateNode = (ctx) => ({
  onStart: () => void ctx.setTimer(10, "tell"),
  onTimer: () => {
    ctx.storage.set("n", (ctx.storage.get<number>("n") ?? 0) + 1);
    for (const peer of ctx.peers) ctx.send(peer, ctx.storage.get("n"));
    ctx.setTimer(10, "tell");
  },
  onMessage: (from, n) => ctx.emit(`${from} ${String(n)}`),
});

const stormy: Scenario<Json> = {
  ...calm<Json>({ nodes: 3, lengthMs: 300 }),
  profile: {
    base: 5,
    jitter: 40,
    drop: 200,
    dup: 200,
    crash: 50,
    down: 30,
    fifo: false,
    shuffleTies: true,
  },
  maxDown: 1,
};

test("noise as a list of faults gives exactly the same run", () => {
  for (let seed = 0; seed < 200; seed += 1) {
    const noisy = simulate({ ...stormy, seed }, talker, { trace: "hash" });
    const listed = concretize({ ...stormy, seed }, noisy.injected);
    expect(simulate(listed, talker, { trace: "hash" }).hash).toBe(noisy.hash);
  }
});

test.each(["shrinking", "the quick pass"])(
  "%s reduces a noisy run to the one fault that matters",
  (pass) => {
    // Fails when n1 never receives n0's third number.
    const attempt = (candidate: Scenario<Json>): readonly Fault[] | undefined => {
      const { outputs, injected } = simulate(candidate, talker);
      return outputs.some(({ node, out }) => node === "n1" && out === "n0 3")
        ? undefined
        : injected;
    };
    const seed = Array.from({ length: 500 }, (_, i) => i).find((i) =>
      attempt({ ...stormy, seed: i }),
    );
    const failing = { ...stormy, seed: seed ?? 0 };
    let runs = 0;
    const small =
      pass === "shrinking"
        ? shrinkScenario(failing, attempt)
        : trimScenario(failing, attempt, () => ++runs > 40);
    expect(attempt(small)).toBeDefined();
    expect(small.profile).toMatchObject({ jitter: 0, drop: 0, dup: 0, crash: 0 });
    expect(small.faults).toHaveLength(1);
  },
);

test("the scenario is unchanged when time has run out", () => {
  expect(shrinkScenario(stormy, () => [], { isOver: () => true })).toEqual(stormy);
  expect(shrinkScenario(stormy, () => [], { runs: 0 })).toEqual(stormy);
});
