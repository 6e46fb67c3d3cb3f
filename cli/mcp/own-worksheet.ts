import { z } from "zod";
import type { System } from "../../graders/designs/index.ts";
import { refusal } from "../../graders/rounds/index.ts";
import { findSlug } from "./find-slug.ts";
import type { Host } from "./tool.ts";

export const WorksheetName = z
  .string()
  .max(100)
  .optional()
  .describe("Only for a review: the problem of the user's worksheet, such as twitter");

export interface OwnWorksheet {
  readonly system: System;
  readonly path: string;
  readonly text: string;
}

/**
 * The user's own worksheet that a call refers to, or undefined if the call refers to the mock interview.
 * @throws KataError `tool-refused`
 */
export async function ownWorksheet(
  { workspace, appRound }: Host,
  name = "",
): Promise<OwnWorksheet | undefined> {
  if (appRound !== undefined) return undefined;
  const { designs, files, rounds } = workspace;
  if (name === "" && (await rounds.overview()).open?.format === "design") return undefined;
  const systems = await designs.list();
  const begun = systems.filter(({ state }) => state !== "new").map(({ slug }) => slug);
  const slug =
    name === "" && begun.length === 1
      ? begun[0]
      : begun.find((it) => it === findSlug(name.replace(/^worksheets\/|\.md$/g, ""), systems));
  if (slug === undefined)
    throw refusal(
      name === ""
        ? "no mock interview is under way, and no worksheet was named"
        : `the user has no worksheet "${name}"`,
      begun.length === 0
        ? "In a mock interview, leave `worksheet` out. For a review, the user first draws a design, for example with: kata open twitter"
        : `Set \`worksheet\` to one of: ${begun.join(", ")}.`,
    );
  const path = `worksheets/${slug}.md`;
  const text = (await files.read({ path })) ?? "";
  const { system } = await designs.open({ system: slug, audience: "candidate" });
  return { system, path, text };
}
