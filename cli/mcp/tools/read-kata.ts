import { z } from "zod";
import { refusal } from "../../../graders/rounds/index.ts";
import type { KatasApi } from "../../workspace/api/katas.ts";
import { findKataSlug } from "../find-slug.ts";
import { roleRules } from "../role-rules.ts";
import { bulletList, defineTool, paragraphs } from "../tool.ts";

const MAX_CODE_CHARACTERS = 30_000;

export const READ_KATA = defineTool({
  name: "read_kata",
  title: "Read a kata",
  description:
    "Returns your rules as a tutor, a coding exercise's task, the user's code and their hints.",
  input: z.strictObject({
    kata: z
      .string()
      .max(200)
      .optional()
      .describe("Such as lru-cache. By default, the one in progress"),
  }),
  isReadOnly: true,
  async run({ workspace }, { kata }) {
    const { slug, title, statement, hints, files, language } = await workspace.katas.read({
      slug: await (kata ? findKataSlug(kata, workspace.katas) : onlyStarted(workspace.katas)),
    });
    const sources = files.map(
      async (path) =>
        `${language === "python" ? "#" : "//"} ${path}\n${await workspace.files.read({ path })}`,
    );
    const code = (await Promise.all(sources)).join("\n");
    return paragraphs(
      roleRules("tutor"),
      `# ${title} (${slug})`,
      statement.text.trim(),
      bulletList(`Hints taken, of ${hints.total}:`, [...hints.open, ...hints.onFailures]),
      files.length === 0
        ? `The user has not started it. They do that with \`kata open ${slug}\` or \`kata start ${slug}\`.`
        : `# The user's code\n\n${code.slice(0, MAX_CODE_CHARACTERS)}`,
      code.length > MAX_CODE_CHARACTERS &&
        "The rest is too long to show. Ask the user for the part that matters.",
    );
  },
});

async function onlyStarted(katas: KatasApi): Promise<string> {
  const all = (await katas.list()).flatMap((chapter) => chapter.katas);
  const started = all.filter(({ state }) => state === "started").map(({ slug }) => slug);
  if (started[0] === undefined)
    throw refusal(
      "the user has no kata in progress",
      "Ask which kata they mean, or call next_in_plan.",
    );
  if (started.length > 1)
    throw refusal("several katas are in progress", `Ask which they mean: ${started.join(", ")}.`);
  return started[0];
}
