import { type ReactNode, createContext, use } from "react";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { withCode } from "../findings/findings.tsx";
import { type Idea, LESSONS } from "../words/idea.ts";

/** The single-file page has no lessons to link to. */
export const HasLessons = createContext(false);

export function IdeaText({ idea, lesson }: Idea): ReactNode {
  if (idea === undefined) return undefined;
  const [chapter, heading = ""] = lesson !== undefined && use(HasLessons) ? LESSONS[lesson] : [];
  const anchor = heading.toLowerCase().replace(/\W+/g, "-");
  return (
    <p className="soft">
      {withCode(idea)}{" "}
      {chapter && <a href={`#${ADDRESS.lessonSection(chapter, anchor)}`}>Lesson: {heading}</a>}
    </p>
  );
}
