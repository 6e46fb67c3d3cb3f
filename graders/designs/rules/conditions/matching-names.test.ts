import { expect, test } from "vitest";
import { judgeChanged } from "../../../fixtures/design-sheet.ts";
import type { DesignVerdict } from "../../review/verdict/design-verdict.ts";

const SLOW_READER = "a slow reader cannot put an old value back";
const PERMITTED = "an answer uses only chunks that its user may read";
const FEW_READABLE = "a user who may read very few documents still gets the best of their chunks";

function uncheckedPromises({ notChecked }: DesignVerdict): string[] {
  return notChecked.flatMap((it) => (it.rule === "promise-not-checked" ? it.params.promise : []));
}

test.for([
  ["", 4, true],
  ["", 5, true],
  [", set=lease:?", 5, true],
  [", where=lease:?", 5, false],
  [", guard=version", 5, false],
] as const)(
  "a column named lease, and a fill with '%s' in edition %i",
  ([attribute, edition, isListed]) => {
    const get = `sequenceDiagram
    Web->>Web: read ring
    Web->>Cache: read items
    opt miss
      Web->>Database: call
      Web-)Cache: write items [ttl=1d${attribute}]
    end`;
    const verdict = judgeChanged("distributed-cache", { requests: { get } }, edition);
    expect(verdict.isComputed).toBe(true);
    expect(uncheckedPromises(verdict).includes(SLOW_READER)).toBe(isListed);
  },
);

test.for([
  ["read chunks", [PERMITTED, FEW_READABLE]],
  ["read chunks [where=readers:?]", []],
] as const)("a column named readers, and the step `%s`", ([search, listed]) => {
  const ask = `sequenceDiagram
    Client->>Gateway: [browser=0s] ask
    Gateway->>Assistant: ask
    Assistant->>Small models: call embeddings
    Assistant->>Index: ${search}
    Assistant->>Model: call model
    Assistant-)Client: push
    Assistant->>Chat DB: write usage [key=row]`;
  const verdict = judgeChanged("doc-assistant", { requests: { ask } }, 5);
  expect(verdict.isComputed).toBe(true);
  expect(
    uncheckedPromises(verdict).filter((it) => it === PERMITTED || it === FEW_READABLE),
  ).toEqual(listed);
});
