import { expect, test } from "vitest";
import { createContext } from "../../../context.ts";
import { findPage } from "./find-page.ts";

const ctx = createContext(process);

test.each([
  ["manual/glossary", "/manual/glossary"],
  ["docs/authoring/placeholders.md", "/manual/authoring/placeholders"],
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

test("a name that a kata and a system share opens the kata, and names the way to the system", async () => {
  let said = "";
  const stderr = { write: (text: string) => (said += text) };
  expect(await findPage({ ...ctx, stderr }, "url-shortener")).toBe("/katas/url-shortener");
  expect(said).toContain("kata open designs/url-shortener");
});
