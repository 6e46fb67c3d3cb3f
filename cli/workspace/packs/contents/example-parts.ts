import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { PACKAGE_ROOT, withLf } from "../../../../graders/files/index.ts";
import type { Kata } from "../../../../graders/model/index.ts";
import { readCardFile } from "../../../../graders/study/index.ts";
import type { PackContents } from "./pack-contents.ts";

export const EXAMPLE_KATA = "high-water-mark";
const STUB = `katas/basics/${EXAMPLE_KATA}/stub.ts`;
const LESSON = "katas/basics/README.md";
const CARDS = "katas/basics/cards.yaml";

/** The example kata that `kata pack new` wrote, unless the author has deleted it or changed its stub. */
export function exampleKata({ pack, katas }: PackContents): Kata | undefined {
  if (!isUnchanged(pack.root, STUB)) return undefined;
  return katas.find(({ paths }) => paths.stub === join(pack.root, STUB));
}

/** The example's lesson and cards, unless the author has changed them. The paths are relative to the pack. */
export function exampleReading({ pack }: PackContents): string[] {
  return [LESSON, CARDS].filter((path) => isUnchanged(pack.root, path));
}

/** The contents without the example kata, and without its lesson and cards if they are unchanged. */
export function withoutExample(contents: PackContents): PackContents {
  const { pack, katas, lessonsAndCards } = contents;
  const example = exampleKata(contents);
  const reading = exampleReading(contents);
  const { lessons, cards, files } = lessonsAndCards;
  const lesson = reading.includes(LESSON) ? `${pack.namespace}/basics` : undefined;
  const cardCount = reading.includes(CARDS)
    ? readCardFile(join(pack.root, CARDS)).entries.length
    : 0;
  return {
    ...contents,
    katas: katas.filter((kata) => kata !== example),
    lessonsAndCards: {
      ...lessonsAndCards,
      lessons: lessons.filter((name) => name !== lesson),
      cards: cards - cardCount,
      files: files.filter((file) => !reading.some((path) => file === join(pack.root, path))),
    },
  };
}

function isUnchanged(root: string, path: string): boolean {
  const file = join(root, path);
  const template = join(PACKAGE_ROOT, "templates/pack", `${path}.hbs`);
  return existsSync(file) && writtenText(file) === writtenText(template);
}

/** A file's text without its generated table of katas. */
function writtenText(file: string): string {
  const text = withLf(readFileSync(file, "utf8"));
  return text.replace(/<!-- katas:begin[^]*<!-- katas:end -->/, "").trim();
}
