import { expect, test } from "vitest";
import type { CreateNode } from "../node.ts";
import { scenario } from "../scenario-builder.ts";
import type { Fault } from "../scenario.ts";
import { simulate } from "../simulate.ts";
import { buildTrace, type Trace } from "./build-trace.ts";

/** Keeps a hint until any peer acknowledges a put. Neither the hint's name nor the ack has the key. */
const forwarder: CreateNode = (ctx) => ({
  onRequest(_ticket, request) {
    ctx.storage.set("hint", request);
    for (const peer of ctx.peers) ctx.send(peer, { type: "store", request });
  },
  onMessage(from, message) {
    if (message === "ack") ctx.storage.delete("hint");
    else ctx.send(from, "ack");
  },
});

function traceOf(faults: Fault[], keys = ["a"]): Trace {
  const puts = keys.map((key) => ({ key }));
  const story = Object.assign({}, scenario(3).requests(0, "n0", puts, { everyMs: 10 }), { faults });
  return buildTrace(story, simulate(story, forwarder, { trace: "full" }));
}

test("a delete says what it removed, and an acknowledgment has the key of its cause", () => {
  const { rows } = traceOf([]);
  expect(rows.find(({ text }) => text.startsWith("deletes"))).toMatchObject({
    text: "deletes hint, was {key a}",
    stored: { name: "hint" },
    keys: ["a"],
  });
  expect(rows.find(({ text }) => text === "ack")?.keys).toEqual(["a"]);
});

test("a crash between sends, and late and doubled messages, are marked as faults", () => {
  const { rows } = traceOf([
    { kind: "crashOn", node: 0, effect: "send", nth: 0, for: 1 },
    { kind: "dup", from: 0, to: 1, nth: 0, by: 1 },
    { kind: "delay", from: 1, to: 0, nth: 0, by: 100 },
  ]);
  expect(rows.filter(({ fault }) => fault === true).map(({ text }) => text)).toEqual([
    "crashes right after sending n1 store(request {key a})",
    "store(request {key a}) again",
    "ack, sent at 10 ms",
  ]);
});

test("a long run loses no row", () => {
  const keys = Array.from({ length: 40 }, (_, index) => `k${index}`);
  const { rows, hidden } = traceOf([], keys);
  expect(rows.filter(({ text }) => text.startsWith("stores"))).toHaveLength(40);
  expect(hidden).toBe(0);
});

test("a flood is cut to fit a record, and keeps its writes", () => {
  const flooder: CreateNode = (ctx) => ({
    onStart() {
      ctx.storage.set("first", 1);
      for (let i = 0; i < 3_000; i += 1) ctx.send(ctx.peers[0]!, "x".repeat(300));
    },
  });
  const story = Object.assign({}, scenario(2), { limits: { atOnce: 10_000 } });
  const trace = buildTrace(story, simulate(story, flooder, { trace: "full" }));
  expect(trace.hidden).toBeGreaterThan(0);
  expect(trace.rows[0]?.text).toBe("stores first = 1");
  expect(JSON.stringify(trace).length).toBeLessThan(2_100_000);
});
