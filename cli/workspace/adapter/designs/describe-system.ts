import { openSystem } from "../../../../graders/designs/index.ts";
import { KataError } from "../../../../graders/model/index.ts";
import type { SystemDescription } from "../../api/site-contents.ts";

/** What the list of designs says about a system, or why its definition cannot be read. */
export async function describeSystem(workspace: string, slug: string): Promise<SystemDescription> {
  try {
    const { title, level, prompt } = await openSystem(workspace, slug);
    return { title, level, prompt };
  } catch (error) {
    if (!(error instanceof KataError)) throw error;
    return { title: slug, level: "unreadable", prompt: error.message };
  }
}
