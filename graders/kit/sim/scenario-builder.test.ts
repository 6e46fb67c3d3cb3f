import { expect, test } from "vitest";
import { calm } from "./calm.ts";
import type { CreateNode } from "./node.ts";
import { scenario } from "./scenario-builder.ts";
import { simulate } from "./simulate.ts";
import { formatFault } from "./trace/format-fault.ts";

const three = scenario<string>(3);

test.each([
  [three.crash("n2", { at: 300 }), ["n2 crashes at 300 ms, for good"]],
  [three.crash([1], { forMs: 5 }), ["n1 crashes at 0 ms, back 5 ms later"]],
  [three.crashOn(0, "reply", { nth: 1 }), ["n0 crashes right after its 2nd reply, for good"]],
  [three.pause("n1", { at: 5, forMs: 10 }), ["n1 pauses from 5 to 15 ms"]],
  [three.skew("n1", { byMs: -7 }), ["clock of n1 jumps by -7 ms at 0 ms"]],
  [three.partition("n2", { forMs: 600 }), ["n2 <-> n0+n1 cut from 0 to 600 ms"]],
  [three.cut("n0", ["n1", 2], { at: 1, forMs: 2 }), ["n0 -> n1+n2 cut from 1 to 3 ms"]],
  [three.hold(["n0", "n1"], "n0", { forMs: 9 }), ["n1 -> n0 held back from 0 to 9 ms"]],
  [three.drop("n0", "all"), ["1st message n0 -> n1 lost", "1st message n0 -> n2 lost"]],
  [three.delay(0, 1, { nth: 2, byMs: 8 }), ["3rd message n0 -> n1 8 ms late"]],
  [three.duplicate(0, 1), ["1st message n0 -> n1 doubled"]],
])("fault %#", ({ faults }, expected) => {
  expect(faults.map(formatFault)).toEqual(expected);
});

test("each request gets a new client, unless it names one", () => {
  const { ops } = three
    .request(5, "n2", "a", { client: 3 })
    .requests(10, ["n0", "n1"], ["b", "c"], { everyMs: 7 });
  expect(ops.map(({ at, client, node, req }) => `${at} c${client} n${node} ${req}`)).toEqual([
    "5 c3 n2 a",
    "10 c4 n0 b",
    "10 c5 n1 b",
    "17 c6 n0 c",
    "17 c7 n1 c",
  ]);
});

test("a run ends 1 s after its last step, unless healAt is set or inherited", () => {
  const late = three.request(2_000, "n0", "a");
  expect(late.healAt).toBe(3_000);
  expect(scenario(late).partition("n0", { at: 2_000, forMs: 500 }).healAt).toBe(3_500);
  expect(scenario(late, { healAt: 50 }).request(4_000, "n0", "b").healAt).toBe(50);
  expect(scenario(calm({ nodes: 1, lengthMs: 50 })).crash("n0", { at: 900 }).healAt).toBe(50);
});

test("a builder is plain scenario data, and extending it leaves it unchanged", () => {
  const base = scenario<string>(2, { healAt: 100, profile: { base: 20 } });
  const asked = base.request(0, "n1", "a");
  expect(JSON.parse(JSON.stringify(base))).toEqual(calm({ nodes: 2, lengthMs: 100, base: 20 }));
  const echo: CreateNode = (ctx) => ({ onRequest: (ticket, req) => ctx.reply(ticket, req) });
  expect(simulate(asked, echo).history).toMatchObject([{ output: "a", returnedAt: 40 }]);
});

test("a node that the cluster does not have is refused", () => {
  expect(() => three.partition("n3", { forMs: 1 })).toThrow("no node n3 in a cluster of 3");
});
