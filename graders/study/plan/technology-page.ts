import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { TECHNOLOGIES } from "../../designs/task/technologies.ts";
import { chapterPage } from "../../katas/catalog/paths.ts";
import { type Lesson, lessonFrom } from "./lesson.ts";

/** It has no README, so it is not a lesson. */
const FOLDER = "technologies";

/** In the order to read them. A collection that replaces ours may have none. */
export function technologyNames(root: string): string[] {
  return TECHNOLOGIES.map(({ name }) => name).filter((name) =>
    existsSync(technologyFile(root, name)),
  );
}

/** A page is read like a lesson. Its `name` is that of its milestone, such as `technologies/redis`. */
export function readTechnology(root: string, name: string): Lesson {
  return lessonFrom(technologyReading(name), readFileSync(technologyFile(root, name), "utf8"));
}

export function technologyReading(name: string): string {
  return `${FOLDER}/${name}`;
}

export function technologyFile(root: string, name: string): string {
  return join(chapterPage(root, FOLDER), "..", `${name}.md`);
}
