import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Skill } from "../../../designs/problem/skills.ts";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import type { Evidence } from "../evidence.ts";

/** The skills that checks and stages train, as the build saved them. Working them out loads the whole design grader. */
export interface BuiltSkills {
  readonly checks: Readonly<Record<string, Skill>>;
  /** The stages of our own walk-throughs, by `<problem> <stage>`. */
  readonly stages: Readonly<Record<string, Pick<Evidence, "skill" | "title">>>;
}

export const BUILT_SKILLS_FILE: string = join(PACKAGE_ROOT, "dist/skills.json");

/** Undefined on the static site, and while a build has postponed the file. */
export function readBuiltSkills(): BuiltSkills | undefined {
  if (!existsSync(BUILT_SKILLS_FILE)) return undefined;
  return JSON.parse(readFileSync(BUILT_SKILLS_FILE, "utf8")) as BuiltSkills;
}
