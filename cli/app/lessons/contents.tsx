import { type ReactElement, useState } from "react";
import { Link } from "wouter";
import { ADDRESS } from "../../workspace/api/addresses.ts";
import type { WholeLesson } from "../../workspace/api/lessons.ts";
import { useWindowEvent } from "../controls/use-window-event.ts";

/** The same width as in lessons.css. */
const BESIDE_THE_TEXT = "(min-width: 64rem)";

/** A lesson's table of contents, which marks the section that is being read. */
export function Contents({
  lesson: { name, sections },
}: {
  readonly lesson: WholeLesson;
}): ReactElement {
  const [current, setCurrent] = useState<string>();
  useWindowEvent("scroll", () => setCurrent(sections.findLast(({ id }) => isReached(id))?.id));
  return (
    <nav aria-label="In this lesson">
      <details open={matchMedia(BESIDE_THE_TEXT).matches}>
        <summary>In this lesson</summary>
        {sections.map(({ id, title }) => (
          <Link
            key={id}
            replace
            href={ADDRESS.lessonSection(name, id)}
            aria-current={id === current ? "location" : undefined}
            // The address may name this section already.
            onClick={() => goToSection(id)}
          >
            {title}
          </Link>
        ))}
      </details>
    </nav>
  );
}

export function goToSection(id: string): void {
  const heading = document.getElementById(id);
  if (heading === null) return;
  heading.tabIndex = -1;
  heading.focus({ preventScroll: true });
  heading.scrollIntoView();
}

function isReached(id: string): boolean {
  return (document.getElementById(id)?.getBoundingClientRect().top ?? Infinity) < innerHeight / 4;
}
