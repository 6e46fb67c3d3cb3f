import { expect, test } from "vitest";
import { renderMarkdown } from "../../../graders/worksheets/render-markdown.ts";
import { createVariant } from "../../../graders/designs/task/variant.ts";
import { loadSystem } from "../../../graders/designs/authoring/open/load-system.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { ADDRESS } from "../../workspace/api/addresses.ts";
import { answerSections } from "./answer-sections.ts";

const system = loadSystem(PACKAGE_ROOT, "twitter");
const sheet = renderMarkdown({
  variant: createVariant(system),
  audience: "answers",
  prefix: "decimal",
  hints: false,
  katas: system.katas,
});
const sections = new Map(
  answerSections(sheet, ADDRESS.kata).map(({ id, document }) => [id, document]),
);

test("an answer becomes pages that have nothing of a form", () => {
  expect([...sections.keys()].join(" ")).toBe(
    "requirements tables request challenges decisions deep-dives twists pitfalls katas reading",
  );
  const text = [...sections.values()].map((it) => it.text).join("\n");
  expect(text).not.toMatch(
    /<!--|```text|your answer|optional formula|Optional practice|kata start/,
  );
  expect(text).toContain("\n### Non-functional\n");
  expect(text).toContain("| estimate | result | calculation |");
  expect(sections.get("katas")?.links).toContainEqual({
    href: "/katas/news-feed",
    address: "/katas/news-feed",
  });
  expect(sections.get("reading")?.text).toMatch(/\n\*\*Sources:\*\* [^\n]+$/);
});

test("a section that a coach has added gets a page, and a heading in code starts none", () => {
  const added = answerSections("## War stories\n\nOnce.\n\n```sh\n## Twists\n```\n", ADDRESS.kata);
  expect(added.map(({ id, title }) => [id, title])).toEqual([["more-war-stories", "War stories"]]);
});
