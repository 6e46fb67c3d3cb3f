import { runInThisContext } from "node:vm";
import { expect, test } from "vitest";
import { judge, META, type Adders, type Counter } from "../../../fixtures/counter-system.ts";
import type { Act } from "../../../harness/system/index.ts";
import { exposeNumbers } from "./expose-numbers.ts";
import { exposeVariables } from "./expose-variables.ts";
import { toJavaScript } from "./to-javascript.ts";

const adds: Act<Counter, Adders> = {
  story: "Adds.",
  endMs: 4_000,
  model: { instances: 1 },
  maxMemoryGrowth: 100,
  play({ world }) {
    let id = 0;
    const add = (): void => void world.request("add", { id: id++ }, { tries: 1, mayFail: true });
    world.arrivals(150, [0, 4_000], add);
  },
};

function judgeKeeping(keep: string) {
  const source = `(function ({ scheduler }) {
    const seen = new Map<number, number>(), order: number[] = [];
    let count = 0;
    return { async add({ id }) { const nowMs = scheduler.now(); ${keep} } };
  })`;
  const code = toJavaScript("a.ts", exposeVariables(exposeNumbers(source))).code;
  return judge(runInThisContext(code), (checks) => checks.act("adds", META, adds));
}

const SET = "seen.set(id, nowMs);";
const EVICT = "seen.delete(seen.keys().next().value)";
const SWEEP = "for (const [key, atMs] of seen) if (nowMs - atMs > 86_400_000) seen.delete(key);";

test.each([
  ["an LRU cache", `${SET} if (seen.size > 100_000) ${EVICT}`],
  ["a queue", `${SET} order.push(id); if (order.length > 2 ** 16) seen.delete(order.shift())`],
  ["a ring", "order[count++ % (50 * 1_000)] = id"],
  ["clearing when full", `if (seen.size === 5_000) seen.clear(); ${SET}`],
  ["two marks", `${SET} if (seen.size > 10_000) while (seen.size > 8_000) ${EVICT}`],
  ["a timer for each entry", `${SET} scheduler.after(3_600_000, () => seen.delete(id))`],
  ["a sweep at every 10,000th call", `${SET} if (++count % 10_000 === 0) { ${SWEEP} }`],
])("memory that is bounded by %s passes", async (_, keep) => {
  expect(await judgeKeeping(keep)).toMatchObject({ outcome: "held" });
});

test.each([
  ["nothing", SET],
  ["a lifetime that is only checked", `if (!(nowMs - seen.get(id) < 60_000)) ${SET}`],
  ["a cap of a billion", `${SET} if (seen.size > 1e9) ${EVICT}`],
  ["a cap on another variable", `${SET} order.push(id); if (order.length > 1_000) order.shift()`],
  ["a number that the service needs", `if (1_000 < 99) throw new Error("no"); ${SET}`],
])("memory that is bounded by %s fails, and the report says what to do", async (_, keep) => {
  const { failure, act } = await judgeKeeping(keep);
  expect(failure?.what).toBe("memory growth (the variable seen)");
  expect(act?.measures.at(-1)?.causes?.at(-1)).toContain("evict entries beyond a cap");
});

test("only numbers that are values change, and the code means the same", () => {
  const source = `enum E { A = 1000 } type T = 1000;
    const a: 1000 = 1000, b = { 1000: -1000 };
    [a, b[1000], 2 * (3 << 10) + 1, E.A]`;
  const exposed = exposeNumbers(source);
  expect(exposed.match(/__kataNumber/g)).toHaveLength(4);
  expect(runInThisContext(`{ ${toJavaScript("a.ts", exposed).code} }`)).toEqual([
    1000, -1000, 6145, 1000,
  ]);
});
