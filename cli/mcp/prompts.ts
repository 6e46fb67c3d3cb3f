import { completable, type GetPromptResult, type McpServer } from "@modelcontextprotocol/server";
import { z } from "zod";
import { LEVELS } from "../../graders/rounds/index.ts";
import type { Workspace } from "../workspace/api/workspace.ts";
import { roleRules } from "./role-rules.ts";
import { paragraphs } from "./tool.ts";

/** The prompts that a client offers as commands. */
export function registerPrompts(server: McpServer, { designs, katas }: Workspace): void {
  const systems = async (): Promise<string[]> => (await designs.list()).map(({ slug }) => slug);
  const slugs = async (): Promise<string[]> =>
    (await katas.list()).flatMap((chapter) => chapter.katas.map(({ slug }) => slug));
  server.registerPrompt(
    "interview_me",
    {
      title: "Interview me",
      description:
        "A timed system-design interview: you talk, the assistant draws, and kata computes",
      argsSchema: z.object({
        level: argument("mid, senior or staff", () => LEVELS),
        system: argument("Such as twitter; by default, kata chooses", systems),
      }),
    },
    ({ level, system }) =>
      prompt(
        `Interview me on ${system || "a problem that kata chooses"}, ${level ? `as a ${level} candidate` : "at my seniority"}. Begin with start_round, and follow the rules that it returns.`,
      ),
  );
  server.registerPrompt(
    "review_my_design",
    {
      title: "Review my design",
      description: "Talk through a design that you drew in kata",
      argsSchema: z.object({ system: argument("Such as twitter", systems) }),
    },
    ({ system }) =>
      prompt(
        `Review my ${system || "design"} worksheet. Begin with read_design.`,
        roleRules("reviewer"),
      ),
  );
  server.registerPrompt(
    "tutor_me",
    {
      title: "Tutor me on this kata",
      description: "Work out why your code fails, without being given the solution",
      argsSchema: z.object({
        kata: argument("Such as lru-cache; by default, the kata that you are working on", slugs),
      }),
    },
    ({ kata }) =>
      prompt(
        `Tutor me on ${kata || "the kata that I am working on"}. Begin with read_kata.`,
        roleRules("tutor"),
      ),
  );
}

/**
 * A prompt argument with completions. It accepts any short text, even an empty form field, because the tool that
 * gets the value explains a wrong one.
 */
function argument(
  description: string,
  values: () => readonly string[] | Promise<readonly string[]>,
): z.ZodOptional<z.ZodString> {
  return completable(z.string().max(200).describe(description), async (typed) =>
    (await values()).filter((value) => value.startsWith(typed)),
  ).optional();
}

function prompt(request: string, rules?: string): GetPromptResult {
  return {
    messages: [{ role: "user", content: { type: "text", text: paragraphs(request, rules) } }],
  };
}
