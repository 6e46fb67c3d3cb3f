import { type ReactNode, createContext, use } from "react";
import { type Lesson, LESSONS } from "../../../../graders/designs/index.ts";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { withCode } from "./findings.tsx";

/** What to try, and where to read up on it. */
export interface Idea {
  readonly idea?: string | undefined;
  readonly lesson?: Lesson | undefined;
}

/** Whether to link to lessons. False on the single-file page and during a mock interview. */
export const HasLessons = createContext(false);

export function IdeaText({ idea, lesson }: Idea): ReactNode {
  if (!idea) return undefined;
  const { chapter, heading = "" } = lesson !== undefined && use(HasLessons) ? LESSONS[lesson] : {};
  const anchor = heading.toLowerCase().replace(/\W+/g, "-");
  return (
    <p className="soft">
      {withCode(idea)}{" "}
      {chapter && <a href={`#${ADDRESS.lessonSection(chapter, anchor)}`}>Lesson: {heading}</a>}
    </p>
  );
}
