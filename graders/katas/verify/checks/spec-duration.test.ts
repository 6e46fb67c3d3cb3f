import { expect, test } from "vitest";
import type { Evidence } from "../evidence.ts";
import { specDuration } from "./spec-duration.ts";

test.each([
  ["policy", 400, 0],
  ["policy", 401, 1],
  ["simulation", 2_400, 0],
  ["simulation", 2_401, 1],
])("a %s whose fastest runs take 600 and %i ms has %i findings", (kind, freshMs, count) => {
  const run = (ms: number) => ({ records: [{ ms }] });
  const evidence = {
    kata: { reference: { name: "reference" }, manifest: { kind }, paths: {} },
    first: new Map([["reference", run(9_000)]]),
    second: new Map([["reference", run(600)]]),
    seeds: [9_000, freshMs].map((ms) => ({ subject: { kind: "reference" }, run: run(ms) })),
  };
  expect(specDuration.find(evidence as unknown as Evidence)).toHaveLength(count);
});
