import { type ReactNode, createContext, use } from "react";
import { type Lesson, LESSONS } from "../../../../graders/designs/index.ts";
import { ADDRESS } from "../../../workspace/api/addresses.ts";

/** Whether to link to lessons. False on the single-file page and during a mock interview. */
export const HasLessons = createContext(false);

export function LessonLink({ lesson }: { readonly lesson: Lesson | undefined }): ReactNode {
  const { chapter, heading = "" } = lesson !== undefined && use(HasLessons) ? LESSONS[lesson] : {};
  const anchor = heading.toLowerCase().replace(/\W+/g, "-");
  return chapter && <a href={`#${ADDRESS.lessonSection(chapter, anchor)}`}>Lesson: {heading}</a>;
}
