import { runInThisContext } from "node:vm";
import { expect, test } from "vitest";
import { keptEntries } from "../../../harness/system/memory/kept-entries.ts";
import { startService } from "../../../harness/system/start-service.ts";
import { exposeVariables } from "./expose-variables.ts";
import { toJavaScript } from "./to-javascript.ts";

test.each([
  ["a map", "const seen = new Map<number, string>() // é😀", "seen.set(id, '')", "seen"],
  ["a dictionary", "const { state } = { state: { ids: {} } };", "state.ids[id] = 1", "state"],
  ["a replaced array", "let a = 1, list = [];", "list = [...list, { id }]", "list"],
  ["a string", "let text = '';", "text += 'x'.repeat(256)", "text"],
  [
    "a closure",
    "const keep = (() => { const ids = new Set(); return (id) => ids.add(id) })();",
    "keep(id)",
    "ids",
  ],
  [
    "a private field",
    "class Box { #ids = []\n add(id) { this.#ids.push(id) } }\nconst box = new Box();",
    "box.add(id)",
    "box",
  ],
])(
  "what an instance keeps in %s is counted, and a request's locals are not",
  async (_, setup, keep, name) => {
    const source = `(function () { /* 😀 */ ${setup}\nreturn { add(id) { const local = [1, 2]; ${keep}; return local; } }; })`;
    const exposed = exposeVariables(source);
    expect(exposed.split("\n")).toHaveLength(source.split("\n").length);
    const createService = runInThisContext(toJavaScript("a.ts", exposed).code) as () => {
      add(id: number): unknown;
    };
    const { client, world } = startService(createService, { instances: 1 });
    for (let id = 0; id < 30; id += 1) await client.add(id);
    const kept = [...keptEntries(world.datacenter.live[0]!)].filter(([, entries]) => entries > 0);
    expect(kept).toEqual([[`the variable ${name}`, 30]]);
  },
);
