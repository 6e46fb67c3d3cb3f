import { expect, test } from "vitest";
import { createContext } from "../../context.ts";
import { findPage } from "./find-page.ts";

const ctx = createContext(process);

test.each([
  ["lru-cache", "/katas/lru-cache"],
  ["twitter", "/designs/twitter"],
  ["twitter/round", "/designs/twitter/round"],
  ["designs/twitter", "/designs/twitter"],
  ["caching", "/lessons/caching"],
  ["cards", "/cards"],
])("%s is at %s", async (name, address) => {
  expect(await findPage(ctx, name)).toBe(address);
});

test("a typo gets a suggestion", async () => {
  await expect(findPage(ctx, "twiter")).rejects.toMatchObject({
    hint: "Did you mean: kata open twitter",
  });
});
