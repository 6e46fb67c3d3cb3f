import { expect, test } from "vitest";
import { PRESENTATION, SHORTENER_DICTATION } from "../../graders/fixtures/dictated-shortener.ts";
import { Assistant } from "../dev/e2e/assistant.ts";
import { testWorkspace } from "../dev/e2e/test-workspace.ts";
import { findSlug } from "./find-slug.ts";

test("every system and kata is found by its title, and by its slug in another case", async () => {
  const { designs, katas } = testWorkspace();
  for (const items of [await designs.list(), (await katas.list()).flatMap((it) => it.katas)])
    for (const { slug, title } of items)
      for (const name of [title, slug.toUpperCase().replaceAll("-", " ")])
        expect(findSlug(name, items), name).toBe(slug);
});

test("a title that two items share names neither", () => {
  const items = ["one", "two"].map((slug) => ({ slug, title: "Chat" }));
  expect(findSlug("chat", items)).toBe("chat");
  expect(findSlug("a payment system", [{ slug: "payments", title: "Payments" }])).toBe("payments");
});

test("a round can be held with lists as text, and names in another case", async () => {
  const assistant = await Assistant.inProcess();
  await assistant.call("start_round", {
    system: "Design a URL Shortener",
    level: null,
    minutes: "35",
  });
  expect(assistant.heard).toContain("# URL shortener: 35 minutes");
  await assistant.hear(PRESENTATION);
  const paths = SHORTENER_DICTATION.paths?.map((it) => ({
    ...it,
    request: it.request.toUpperCase(),
  }));
  await assistant.draw({ ...SHORTENER_DICTATION, paths: JSON.stringify(paths), undo: "false" });
  const quote = "my whole design";
  expect(
    await assistant.draw({
      boxes: [{ name: "mysql", copies: "3", quote }],
      estimates: [{ id: "write_rps", figure: 1, quote }],
    }),
  ).toMatch(/Drawn: MySQL[^]*writeRps is too low/);
  expect(await assistant.call("compute", { whatIf: { deadBoxes: "mysql" }, trace: 1 })).toMatch(
    /MySQL.* down[^]*ignored these unknown arguments: trace/,
  );
});

test("a long result comes in short blocks, and the client can ask for each again", async () => {
  const assistant = await Assistant.inProcess();
  await expect(assistant.call("read_block", { block: 2 })).rejects.toThrow("Repeat the call");
  await assistant.call("start_round", { system: "WhatsApp" });
  for (const word of ["first ", "second "]) await assistant.hear(word.repeat(1400));
  await assistant.call("start_round");
  const { blocks } = assistant;
  expect(blocks[0]).toMatch(/has 4 blocks.*read_block[^]*at revision[^]*The problem:/);
  await assistant.hear("Hello");
  for (const [at, text] of blocks.entries())
    expect(await assistant.call("read_block", { block: at + 1 })).toBe(text);
  await expect(assistant.call("read_block", { block: 5 })).rejects.toThrow("from 1 to 4");
});
