import { expect, test } from "vitest";
import { readCommand } from "./read-command.ts";

test.each([
  ["/next", "next"],
  ["next", "next"],
  ["  Next. ", "next"],
  ["hint?", "hint"],
  ["?", "help"],
  ["/done", "done"],
  ["done", "maybe-done"],
  ["/ask", "ask"],
  ["/nxet", "unknown"],
  ["next we shard by user", "note"],
  ["time to live: one hour", "note"],
  ["should be highly available", "note"],
  ["t: why not pull?", "note"],
  ["retweets?", "question"],
  ["how many users", "question"],
  ["is search in scope", "question"],
  ["how fresh do the dashboards need to be", "question"],
  ["ok, and who can delete a link", "question"],
  ["do links expire", "question"],
  ["when does a link expire", "question"],
  ["could you tell me the peak", "question"],
  ["what I would do is shard by user", "note"],
  ["when the cache is cold we read the table", "note"],
  ["Ready.", "ready"],
  ["Can I get a hint?", "hint"],
  ["OK, let's move on to the data model.", "ready"],
  ["let's go on with Redis, since it is fast", "note"],
])("%j is %s", (line, kind) => {
  expect(readCommand(line)?.kind).toBe(kind);
});

test("/ask with text asks that", () => {
  expect(readCommand("/ask group size")).toEqual({ kind: "question", text: "group size" });
});
