import fc from "fast-check";
import { expect, test } from "vitest";
import { meta } from "../fixtures/judge-property.ts";
import type { SpecPlan } from "../model/outcome.ts";
import { Check } from "./check.ts";
import { runProperty } from "./run-property.ts";
import { inSwarm } from "./swarm/swarm.ts";
import { withSweep } from "./sweep.ts";
import { holds } from "./violation.ts";

const NUMBERS = fc.noBias(fc.nat(2 ** 30));

/** Runs one pass of a property, and lists the inputs that it tried. */
async function pass(
  looksCloser: boolean | undefined,
  {
    generator = NUMBERS,
    isBad = () => false,
    limitMs = 4_000,
    ...plan
  }: Partial<SpecPlan> & {
    generator?: fc.Arbitrary<number>;
    isBad?: (input: number) => boolean;
    limitMs?: number;
  } = {},
) {
  const inputs: number[] = [];
  const check = new Check();
  const more = { runs: 30, limitMs, examples: [-1], once: [fc.constant(-2)] };
  check.property("p", { ...meta, ...more }, generator, (input) => {
    inputs.push(input);
    holds(!isBad(input), "the input", "a good one", `${input}`);
  });
  const record = await runProperty(
    { name: "subject", ...(looksCloser !== undefined && { looksCloser }) },
    check.runners[0]!,
    { slug: "toy", subjects: [], exports: [], seed: 1, judgeVersion: 3, ...plan },
  );
  return { inputs, record };
}

test("the closer look has only new inputs, which follow from the seed", async () => {
  const generator = withSweep(fc.noBias(fc.integer({ min: 0, max: 2 ** 30 })), () => [-3]);
  const first = await pass(false, { generator });
  const closer = await pass(true, { generator });
  expect(first.inputs.filter((input) => input < 0)).toEqual([-1, -2, -3]);
  expect(closer.inputs.filter((input) => input < 0)).toEqual([]);
  expect(closer.inputs.slice(0, 31).filter((input) => first.inputs.includes(input))).toEqual([]);
  expect((await pass(true, { generator })).inputs).toEqual(closer.inputs);
});

test("it has as many swarms as the first pass, and they differ from seed to seed", async () => {
  const generator = inSwarm(fc.constant(0), fc.noBias(fc.integer({ min: 1, max: 2 ** 30 })));
  const swarmOf = async (looksCloser: boolean, seed: number) =>
    (await pass(looksCloser, { generator, seed })).inputs.filter((input) => input > 0);
  expect(await swarmOf(false, 1)).toHaveLength(10);
  expect(await swarmOf(true, 1)).toHaveLength(10);
  expect(await swarmOf(true, 1)).not.toEqual(await swarmOf(true, 2));
});

test.each([5, 35])(
  "a failure in its run %i is shrunk, and replays from seed and path",
  async (run) => {
    const { inputs } = await pass(true);
    const isBad = (input: number) => input === inputs[run];
    expect((await pass(false, { isBad })).record.outcome).toBe("held");
    const { outcome, seed, path = "", failure } = (await pass(true, { isBad })).record;
    expect(outcome).toBe("violated");
    const replayed = await pass(undefined, { isBad, replay: { seed, path } });
    expect(replayed.inputs).toEqual([inputs[run]]);
    expect(replayed.record).toMatchObject({ outcome, path, failure: { input: failure!.input } });
  },
);

test("running out of time ends the closer look without failing the attempt", async () => {
  const isBad = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2) === "ok";
  expect((await pass(false, { isBad, limitMs: 1 })).record.outcome).toBe("too-slow");
  expect((await pass(true, { isBad, limitMs: 1 })).record.outcome).toBe("held");
});
