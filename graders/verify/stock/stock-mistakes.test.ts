import { runInThisContext } from "node:vm";
import { transformSync } from "rolldown/utils";
import { expect, test } from "vitest";
import { parseModule, type Program } from "../../grading/run/static/syntax.ts";
import { insert } from "./reference-source.ts";
import { STOCK_MISTAKES } from "./stock-mistakes.ts";

const LOG = `export class Log {
  #items: number[]; #clock;
  constructor({ items = [], clock }) { this.#items = [...items]; this.#clock = clock }
  add(item: number) { if (item >= 0) this.#items.push(item); else throw new RangeError() }
  get ends() { const ends = []; ends.push(this.#items[0], this.#items.at(-1)); return ends }
  time() { return this.#clock.now() }
  size(bytes: Uint8Array) { return bytes.length }
}`;
const NODE = "export function createNode(ctx) { return { onRequest: () => 1 } }";
const SETUP = "let ms = 50; const clock = { now: () => ms }, items = [7];";
const fill = (count: number) =>
  `const log = new Log({}); for (let i = 1; i <= ${count}; i++) log.add(i); return log.ends`;

test.each([
  ["tires", LOG, fill(300), [1, 300]],
  ["tires", LOG, fill(301), [1, 300]],
  ["forgets-at-size", LOG, fill(256), [1, 256]],
  ["forgets-at-size", LOG, fill(257), [2, 257]],
  ["late-alias", LOG, "const log = new Log({ items }); items[0] = 8; return log.ends", [8, 8]],
  [
    "late-alias",
    LOG,
    "const log = new Log({ items }); log.ends; items[0] = 8; return log.ends",
    [7, 7],
  ],
  [
    "ages",
    LOG,
    "const log = new Log({ clock }); return [50, 1e6, 1e9].map((at) => (ms = at, log.time()))",
    [50, 1e6, 7_200_050],
  ],
  [
    "ages",
    NODE,
    "const node = createNode(clock); return [9e3, 11e3].map((at) => (ms = at, node.onRequest()))",
    [1, undefined],
  ],
  [
    "cuts-long-input",
    LOG,
    "return [9, 2e5].map((n) => new Log({}).size(new Uint8Array(n)))",
    [9, 131_072],
  ],
])("%s behaves as described (%#)", async (id, source, script, expected) => {
  const { prelude, plant } = STOCK_MISTAKES.find((it) => it.id === id)!;
  const [insertions = []] = plant((await parseModule(source)) as Program);
  const { code } = transformSync("planted.ts", prelude + insert(source, insertions));
  expect(
    runInThisContext(`(() => { ${code.replace("export ", "")} ${SETUP} ${script} })()`),
  ).toEqual(expected);
});
