import { expect, test } from "vitest";
import { expandPaths, shortenPaths } from "./path-list.ts";

test.each(["lru", "a", "$&", "absent"])("paths survive being shortened by the word %s", (word) => {
  const paths = ["/top.md", "/katas/lru/lru.ts", "/katas/lru/*.md", "/$&/a", "/__proto__/a"];
  const sent = JSON.parse(JSON.stringify(shortenPaths(paths, word)));
  expect(expandPaths(sent)).toEqual(paths);
});
