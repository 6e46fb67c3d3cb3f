import type { Audience, System } from "../../../graders/designs/index.ts";
import type { PageData } from "../../ui/worksheet/page-data.ts";

/** What a whiteboard needs to show and grade a system's sheets. */
export function pageData(system: System, audience: Audience, markdown: string): PageData {
  return {
    audience,
    file: audience === "candidate" ? `${system.slug}.md` : `${system.slug}.${audience}.md`,
    markdown,
    system,
  };
}
