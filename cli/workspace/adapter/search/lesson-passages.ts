import {
  type Lesson,
  lessonNames,
  type PackLesson,
  readLesson,
  readTechnology,
  technologyNames,
  titleWithPack,
} from "../../../../graders/study/index.ts";
import { ADDRESS } from "../../api/addresses.ts";
import { type Passage, passagesOf } from "./passage.ts";

/** The page for the night before. Its text is short, so that other searches do not find it. */
const NIGHT_BEFORE: Passage = {
  kind: "page",
  address: ADDRESS["night-before"],
  name: "night-before",
  page: "The night before",
  heading: "The night before",
  text: "Your own cheat sheet, to print.",
  defined: "",
};

/** The passages of the page for the night before, our lessons and the technology pages. */
export function readLessons(root: string): Passage[] {
  return [
    NIGHT_BEFORE,
    ...lessonNames(root).flatMap((name) => passagesOfLesson(readLesson(root, name))),
    ...technologyNames(root).flatMap((name) => {
      const { title, markdown } = readTechnology(root, name);
      const addressOf = (anchor?: string): string => ADDRESS.technology(name, anchor);
      return passagesOf(markdown, { kind: "technology", page: title, title, addressOf }).map(
        (passage) => ({ ...passage, name }),
      );
    }),
  ];
}

/**
 * The passages of a pack's lesson, or none if it is nested too deeply to parse, so that it cannot break the whole
 * search.
 */
export function passagesOfPackLesson(lesson: PackLesson): Passage[] {
  try {
    return passagesOfLesson({ ...lesson, title: titleWithPack(lesson) });
  } catch {
    return [];
  }
}

function passagesOfLesson({ name, title, markdown }: Lesson): Passage[] {
  const addressOf = (anchor?: string): string =>
    anchor === undefined ? ADDRESS.lesson(name) : ADDRESS.lessonSection(name, anchor);
  return passagesOf(markdown, { kind: "lesson", page: title, title, addressOf }).map((passage) => ({
    ...passage,
    name,
  }));
}
