import { expect, test } from "vitest";
import type { NodeContext } from "../../kit/sim/node.ts";
import { wire } from "../../kit/sim/wire.ts";
import { oneOf } from "./shape.ts";
import { withFormats, type Formats } from "./with-formats.ts";

type Act = (ctx: NodeContext, ticket: string) => void;

const formats: Formats = {
  messages: { append: { entries: [{ term: Number }] } },
  reply: oneOf({ ok: true }, { value: oneOf(String, null) }),
  outputs: { leader: { term: Number } },
};

function play(act: Act): unknown {
  const createNode = withFormats((ctx) => ({ onRequest: (ticket) => act(ctx, ticket) }), formats);
  return wire(createNode, { nodes: 2 }).boot().ask({});
}

test.each<[string, Act]>([
  [
    'message: "entries" is missing, and must be an array. You passed {"type":"append"}',
    (ctx) => ctx.send("n1", { type: "append" }),
  ],
  [
    'message: "entries[1].term" must be a number, not "2"',
    (ctx) => ctx.send("n1", { type: "append", entries: [{ term: 1 }, { term: "2" }] }),
  ],
  ['reply: "value" must be a string or null, not 7', (ctx, to) => ctx.reply(to, { value: 7 })],
  ["reply: it must be { ok } or { value }. You passed null", (ctx, to) => ctx.reply(to, null)],
  ['output: "type" must be "leader", not "lead"', (ctx) => ctx.emit({ type: "lead" })],
  ['output: "term" is missing', (ctx) => ctx.emit({ type: "leader" })],
])("malformed %s", (text, act) => {
  expect(() => play(act)).toThrow(`malformed ${text}`);
});

test("extra fields and a node's own messages are allowed", () => {
  const reply = play((ctx, ticket) => {
    ctx.send("n1", { type: "append", entries: [{ term: 1, id: 1 }], round: 1 });
    ctx.send("n1", { type: "preVote" });
    ctx.send("n0", { type: "append" });
    ctx.emit({ type: "leader", term: 1, votes: 2 });
    ctx.reply(ticket, { value: null, index: 3 });
  });
  expect(reply).toEqual({ value: null, index: 3 });
});
