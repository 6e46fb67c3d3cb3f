import { around, createNodeOf, first, nodesIn, receiverOf } from "./reference-source.ts";
import { canStoreAndReply, isStorageWrite } from "./reference-traits.ts";
import type { StockMistake } from "./stock-mistake.ts";

/** Stock mistakes that only a crash at the right moment exposes. */

export const skipsSync: StockMistake = {
  id: "skips-sync",
  bug: "a write is not synced to disk",
  fix: "Crash at every call to the disk: everyCrashPoint.",
  needs: "the reference syncs no file",
  needsSweep: true,
  prelude: "",
  plant: (program) =>
    nodesIn(program, "ExpressionStatement")
      .filter(({ expression: call }) => "arguments" in call && call.arguments.length === 0)
      .filter(({ expression }) => receiverOf(expression, ["sync"])?.type.match(/Member|Identifier/))
      .map((statement) => around(statement, "{ if (false) ", "}")),
};

export const storesLate: StockMistake = {
  id: "stores-late",
  bug: "a node answers first and stores afterwards, so a crash can fall between the two",
  fix: "Crash a node right after each send and reply, with the option everyCrashIn.",
  needs: "the reference is not a node that stores anything",
  needsSweep: true,
  // Writes and emits wait until the handler ends, so they stay atomic. The handler reads its own writes.
  prelude: `let $isInside = false;
    const $hasty = (held, create, ctx, ...rest) => {
      const [unsaved, waiting] = [new Map(), []];
      const write = (key, json) => {
        unsaved.set(key, json);
        waiting.push(() => json === undefined ? ctx.storage.delete(key) : ctx.storage.set(key, JSON.parse(json)));
      };
      const storage = {
        get: (key) => unsaved.has(key) ? unsaved.get(key) && JSON.parse(unsaved.get(key)) : ctx.storage.get(key),
        set: (key, value) => write(key, JSON.stringify(value)),
        delete: (key) => write(key, undefined),
        keys: () => [...new Set([...ctx.storage.keys(), ...unsaved.keys()])].filter((key) => !unsaved.has(key) || unsaved.get(key)),
      };
      const later = Object.fromEntries(held.map((name) => [name, (...args) => {
        const json = JSON.stringify(args);
        waiting.push(() => ctx[name](...JSON.parse(json)));
      }]));
      const thenSave = (handle) => (...args) => {
        const result = handle(...args);
        for (const save of waiting.splice(0)) save();
        unsaved.clear();
        return result;
      };
      $isInside = true;
      const node = thenSave(create)({ ...ctx, ...later, storage }, ...rest);
      const names = ["onStart", "onMessage", "onTimer", "onRequest"].filter((name) => node[name]);
      return Object.fromEntries(names.map((name) => [name, thenSave(node[name].bind(node))]));
    };`,
  plant(program) {
    const createNode = createNodeOf(program);
    const stores = nodesIn(program, "CallExpression").some(isStorageWrite);
    if (createNode === undefined || !stores) return [];
    // In the second variant, only a reply overtakes the write.
    return [["emit"], ...(canStoreAndReply(program) ? [["emit", "send"]] : [])].map((held) =>
      first(
        createNode,
        `if (!$isInside) return $hasty(${JSON.stringify(held)}, createNode, ...arguments); $isInside = false;`,
      ),
    );
  },
};
