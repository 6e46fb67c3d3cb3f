import { type ScriptSection, valuesOf } from "./script.ts";

/* The IDs of stages and fixes, which saved progress, learners' copies and URLs refer to. */

/** Whether an ID is in kebab-case. */
export function isWellFormedId(id: string): boolean {
  return id !== "" && idOfTitle(id) === id;
}

/** The value of a section's `id:` line, if it has one that is well formed. */
export function writtenId<Name extends string>(
  section: ScriptSection<Name | "id">,
): string | undefined {
  const [id] = valuesOf(section, "id");
  return id !== undefined && isWellFormedId(id) ? id : undefined;
}

/** A stage's `id:`, or else an ID made from its title. Pass `title` with its placeholders filled. */
export function stageId(stage: ScriptSection, title: string = stage.title): string {
  return writtenId(stage) ?? idOfTitle(withoutNumber(title));
}

/** A fix's `id:`, or else an ID made from its heading. Unique within the stage. */
export function fixId(fix: ScriptSection): string {
  return writtenId(fix) ?? idOfTitle(fix.title);
}

/** Strips a leading number from a title, since kata numbers the stages itself. */
export function withoutNumber(title: string): string {
  return title.replace(/^\d+\. +/, "");
}

function idOfTitle(title: string): string {
  return (title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).join("-");
}
