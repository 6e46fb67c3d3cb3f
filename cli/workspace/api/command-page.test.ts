import { expect, test } from "vitest";
import { pageOfCommand } from "./command-page.ts";

test.each([
  ["kata show caching", "/lessons/caching"],
  ["kata start lru-cache", "/katas/lru-cache"],
  ["kata worksheet uber", "/designs/uber"],
  ["kata worksheet uber --for answers", "/designs/uber/answer"],
  ["kata worksheet acme/pastebin", "/designs/pastebin"],
  ["kata mock --format design --task acme/pastebin", "/designs/pastebin/round"],
  ["kata worksheet grade", undefined],
])("%s leads to %s", (command, address) => {
  expect(pageOfCommand(command)?.address).toBe(address);
});
