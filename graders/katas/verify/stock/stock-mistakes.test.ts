import { runInThisContext } from "node:vm";
import { transformSync } from "rolldown/utils";
import { expect, test } from "vitest";
import { FRAGILE_TEXT, FRAGILE_URL } from "../../../harness/arbitraries/fragile-text.ts";
import { parseModule } from "../../grading/run/static/parse-module.ts";
import type { Program } from "../../grading/run/static/syntax.ts";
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
  expect((await runVariants(id, source, script))[0]).toEqual(expected);
});

const INDEX = `export interface RangeOptions { from?: string; to?: string; limit?: number; skip?: number }
export class Index {
  #keys = new Set<string>();
  add(key: string) { this.#keys.add(key) }
  delete(key: string) { this.#keys.delete(key) }
  keys(): string[] { return [...this.#keys] }
  range({ from, to, limit = 9, skip = 0 }: RangeOptions = {}) { return [from, to, limit, skip] }
}`;
const GROWTH = "| Growth: an add, by number of keys (200–20,000) | 5× reference |";

test("drops-falsy drops each number alone and all strings together, unless the default is falsy", async () => {
  const script = `return new Index().range({ from: "", to: "", limit: 0, skip: 0 })`;
  expect(await runVariants("drops-falsy", INDEX, script)).toEqual([
    ["", "", 9, 0],
    [undefined, undefined, 0, 0],
  ]);
  const take = "export function take(cost = 1) { return cost }";
  expect(await runVariants("drops-falsy", take, "return [take(0), take(2)]")).toEqual([[1, 2]]);
});

test.each(["options: Options", "{ ...options }: Options", "{ ...options }: Options = {}"])(
  "options-clash loses an option only beside another (%s)",
  async (parameter) => {
    const source = `export interface Options { a?: number; b?: number }
      export function read(${parameter}) { return options }`;
    const script = "return [read({ b: 2 }), read({ a: 1, b: 2 })]";
    expect(await runVariants("options-clash", source, script)).toEqual([[{ b: 2 }, { a: 1 }]]);
  },
);

test("overflows throws past 10,000 elements, and applies only if a budget grows that far", async () => {
  const script = (count: number) =>
    `const index = new Index(); for (let i = 0; i < ${count}; i++) index.add(i); return index.keys().length`;
  expect(await runVariants("overflows", INDEX, script(10_000), GROWTH)).toEqual([10_000]);
  await expect(runVariants("overflows", INDEX, script(10_001), GROWTH)).rejects.toThrow(/stack/);
  const small = GROWTH.replace("20,000", "10,000");
  expect(await runVariants("overflows", INDEX, script(10_001), small)).toEqual([]);
});

test("overflows spares a method that returns one page", async () => {
  const paged = INDEX.replace("keys(): string[]", "keys(limit: number): string[]");
  expect(await runVariants("overflows", paged, "", GROWTH)).toEqual([]);
});

test("stays-deleted needs an add before the delete", async () => {
  const script = `const index = new Index(); index.add("a");
    for (const key of "ab") { index.delete(key); index.add(key) }
    return index.keys()`;
  expect(await runVariants("stays-deleted", INDEX, script)).toEqual([["b"]]);
});

test("breaks-after-failure spares the call that meets the failure", async () => {
  const source = `export class Meter {
    count = 0;
    async run(task) { try { await task() } catch {} this.count += 1; return this.count }
  }`;
  const script = `const meter = new Meter(), pass = async () => {}, fail = () => Promise.reject();
    return [await meter.run(pass), await meter.run(fail), await meter.run(pass)]`;
  expect(await runVariants("breaks-after-failure", source, script)).toEqual([[1, 2, 2]]);
});

test("skips-sync skips one sync at a time", async () => {
  const source = "export function save(log, index) { log.sync(); index.sync() }";
  const script = `const synced = [], file = (name) => ({ sync: () => synced.push(name) });
    save(file("log"), file("index")); return synced`;
  expect(await runVariants("skips-sync", source, script)).toEqual([["index"], ["log"]]);
});

test("stores-late lets sends and replies, or only replies, overtake a write that the node can read", async () => {
  const source = `export function createNode(ctx) { return { onRequest() {
    ctx.storage.set("a", 1); ctx.emit("stored"); ctx.send("n1", 0); ctx.reply(ctx.storage.get("a"));
  } } }`;
  const script = `const seen = [], note = (what) => seen.push(what);
    createNode({ storage: { set: note }, emit: note, send: note, reply: note }).onRequest(); return seen`;
  expect(await runVariants("stores-late", source, script)).toEqual([
    ["n1", 1, "a", "stored"],
    [1, "a", "stored", "n1"],
  ]);
});

const NOTES = `export interface Note { id: string; body: string }
export class Notes {
  put(key: string, value: string | undefined) { return [key, value] }
  post(note: Note) { return [note.id, note.body] }
  send({ id, body }: Note) { return [id, body] }
}`;
const STORE_NODE = `export type Request = { op: "get" } | { op: "put"; key: string; value: string };
export function createNode() { return { onRequest(ticket, request) { return [request.key, request.value] } } }`;

test.each([
  [NOTES, "new Notes().put(text, text)"],
  [NOTES, "new Notes().post({ id: text, body: text })"],
  [NOTES, "new Notes().send({ id: text, body: text })"],
  [STORE_NODE, 'createNode().onRequest("t", { key: text, value: text })'],
])("rewrites-text alters the text, and not the key beside it (%#)", async (source, call) => {
  const script = `const text = "A+%24#b"; return ${call}`;
  const texts = ["A+$#b", "A+%2524#b", "A %24#b", "A+%24", "a+%24#b"];
  expect(await runVariants("rewrites-text", source, script)).toEqual(
    texts.map((it) => ["A+%24#b", it]),
  );
});

test.each([
  ["rewrites-text", FRAGILE_URL, 5],
  ["rewrites-text", FRAGILE_TEXT, 5],
  ["trims-text", FRAGILE_TEXT, 2],
  ["normalizes-text", FRAGILE_TEXT, 2],
])("each variant of %s changes %s, and no plain text", async (id, text, variants) => {
  const script = `return ["a b", ${JSON.stringify(text)}].map((it) => new Notes().put("k", it)[1] === it)`;
  expect(await runVariants(id, NOTES, script)).toEqual(Array(variants).fill([true, false]));
});

test("rewrites-text has no place in a class that takes only keys", async () => {
  expect(await runVariants("rewrites-text", INDEX, "")).toEqual([]);
});

/** What the script returns with each variant of the mistake. The source is also its own stub. */
async function runVariants(
  id: string,
  source: string,
  script: string,
  statement = "",
): Promise<unknown[]> {
  const { prelude, plant } = STOCK_MISTAKES.find((it) => it.id === id)!;
  const program = (await parseModule(source)) as Program;
  return Promise.all(
    plant(program, { stub: program, statement }).map((insertions): unknown => {
      const { code } = transformSync("planted.ts", prelude + insert(source, insertions));
      return runInThisContext(
        `(async () => { ${code.replaceAll("export ", "")} ${SETUP} ${script} })()`,
      );
    }),
  );
}
