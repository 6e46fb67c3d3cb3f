import fc from "fast-check";
import { expect, test } from "vitest";
import { sweepOf } from "../sweep.ts";
import * as arg from "./arg.ts";
import { scripts } from "./scripts.ts";

test("hostile keys appear only in a variant that asks for them", () => {
  const plain = scripts({
    writes: { set: [1, arg.key()], list: [1, arg.options({ from: arg.key() })] },
  });
  const hostile = plain.with({ hostileKeys: true });
  const drawn = (from: typeof plain) => fc.stringify(fc.sample(from, { seed: 1, numRuns: 50 }));
  expect(drawn(plain) + fc.stringify(sweepOf(plain)?.())).not.toMatch(/__proto__|constructor/);
  expect(drawn(hostile)).toMatch(/set\("__proto__"/);
  expect(drawn(hostile)).toMatch(/from"?: ?"__proto__"/);
});

test("the sweep makes each other write to a key that holds an edge value", () => {
  const key = arg.key();
  const swept = sweepOf(scripts({ writes: { set: [1, key, arg.value()], touch: [1, key] } }))?.();
  expect(fc.stringify(swept)).toContain('[set("a", undefined),set("b", 1),touch("a")]');
});
