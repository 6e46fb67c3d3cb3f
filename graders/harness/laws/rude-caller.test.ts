import fc from "fast-check";
import { expect, test } from "vitest";
import { judge, meta } from "../../fixtures/judge-property.ts";
import { call, perform } from "../calls.ts";
import { copyData, spoilData } from "./caller-data.ts";
import type { Rudeness } from "./rude-caller.ts";

const step = fc.constantFrom(call("put", [1, 2, 3]), call("get"), call("sum", Uint8Array.of(1, 2)));
const scripts = fc.record({ setup: fc.record({ max: fc.nat(2) }), steps: fc.array(step) });

function judgeBox(bug: string, except: Rudeness[] = []) {
  let lastMax = 0;
  class Box {
    readonly #options;
    #items: readonly number[] = [];
    constructor(options: { max: number; clock: { at: number; now(): number } }) {
      this.#options = bug === "keeps options" ? options : { ...options };
      lastMax = options.max;
    }
    put(items: number[]) {
      this.#items = bug === "keeps arguments" ? items : [...items];
      return (bug === "shares" ? lastMax : this.#options.max) + this.#options.clock.now();
    }
    get() {
      if (bug === "freezes") return Object.freeze(this.#items);
      return bug === "hands out" ? this.#items : [...this.#items];
    }
    async sum(bytes: Uint8Array) {
      if (bug === "reads late") await Promise.resolve();
      return bytes.reduce((a, b) => a + b);
    }
  }
  return judge((check) =>
    check.rudeCaller("p", meta, scripts, {
      exports: { Box },
      except,
      subject: (exports, setup) => {
        const clock = {
          at: 0,
          now() {
            return this.at;
          },
        };
        const box = new exports.Box({ ...setup, clock });
        return (each) => {
          clock.at += 1;
          return perform(box, each);
        };
      },
    }),
  );
}

test.each(["copies", "freezes"])("a subject that %s passes", async (design) => {
  expect(await judgeBox(design)).toMatchObject({ outcome: "held", runs: 30 });
});

test.each<[string, Rudeness, string]>([
  ["keeps options", "options", "later changes what it passed to the constructor"],
  ["keeps arguments", "arguments", "changes its arguments"],
  ["reads late", "arguments", "changes its arguments"],
  ["hands out", "results", "changes every result"],
  ["shares", "neighbour", "keeps a second instance busy"],
])("a subject that %s fails only on %s, and the failure says so", async (bug, rudeness, words) => {
  expect((await judgeBox(bug)).failure?.what).toContain(`when the caller ${words}`);
  expect(await judgeBox(bug, [rudeness])).toMatchObject({ outcome: "held" });
});

test("a copy is unaffected by spoiling the original, even with a cycle", () => {
  const make = () => {
    const type = { name: "a", tags: new Set([1]), fields: new Map<string, unknown>() };
    type.fields.set("self", [type]);
    return type;
  };
  const original = make();
  const copy = copyData(original);
  spoilData(original);
  expect(copy).toEqual(make());
  expect([original.tags.size, original.fields.size]).toEqual([0, 0]);
});
