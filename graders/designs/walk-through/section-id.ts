import { type ScriptSection, valuesOf } from "./script.ts";

/* Learners' progress, their own copies and addresses name a stage or a fix by its ID. */

/** Words in lower case, joined by hyphens. */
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

/** A stage without an `id:` line is known by its title. @param title with its figures filled in */
export function stageId(stage: ScriptSection, title: string = stage.title): string {
  return writtenId(stage) ?? idOfTitle(withoutNumber(title));
}

/** A fix without an `id:` line is known by its heading. The ID is unique within the stage. */
export function fixId(fix: ScriptSection): string {
  return writtenId(fix) ?? idOfTitle(fix.title);
}

/** An author may number the stages, but kata does that itself. */
export function withoutNumber(title: string): string {
  return title.replace(/^\d+\. +/, "");
}

function idOfTitle(title: string): string {
  return (title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).join("-");
}
