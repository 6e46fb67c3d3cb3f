import type { ReactElement } from "react";
import { Button } from "../../../../ui/parts/button.tsx";
import { HasLessons } from "../../../whiteboard/findings/idea-text.tsx";
import { TopicCard } from "./topic-card.tsx";
import type { Standing, Topic } from "./topic.ts";

interface Section {
  readonly standing: Standing;
  readonly title: string;
  readonly introduction: string;
  readonly isFolded?: boolean;
}

const SECTIONS: readonly Section[] = [
  {
    standing: "weaker",
    title: "Worth fixing in yours",
    introduction:
      "An interviewer could press you on these. You need not fix them the way the other design does.",
  },
  {
    standing: "stronger",
    title: "Where yours is better",
    introduction: "Point these out in an interview.",
  },
  {
    standing: "different",
    title: "Other differences",
    introduction:
      "Different does not mean wrong. For each of these, practice saying why you chose your way, and what the other way would gain or lose.",
  },
  {
    standing: "open",
    title: "Not compared yet",
    introduction: "One of the designs is not ready to be judged on these.",
    isFolded: true,
  },
  {
    standing: "same",
    title: "Alike in both",
    introduction: "kata finds no difference that matters in these.",
    isFolded: true,
  },
];

function sectionsOf(topics: readonly Topic[]): (Section & { id: string; own: Topic[] })[] {
  return SECTIONS.map((section) => ({
    ...section,
    id: `topics-${section.standing}`,
    own: topics.filter(({ standing }) => standing === section.standing),
  })).filter(({ own }) => own.length > 0);
}

/** How many topics each section has. A click opens the section and scrolls to it. */
export function TopicCounts({ topics }: { readonly topics: readonly Topic[] }): ReactElement {
  return (
    <div className="button-row" role="group" aria-label="Go to a section">
      {sectionsOf(topics).map(({ id, standing, title, own }) => (
        <Button size="small" key={id} data-standing={standing} onClick={() => reveal(id)}>
          {title} <b>{own.length}</b>
        </Button>
      ))}
    </div>
  );
}

function reveal(id: string): void {
  const section = document.getElementById(id);
  section?.setAttribute("open", "");
  section?.querySelector("summary")?.focus({ preventScroll: true });
  section?.scrollIntoView();
}

interface Props {
  readonly topics: readonly Topic[];
  readonly otherName: string;
  readonly onShow: (request: string) => void;
}

export function TopicSections({ topics, otherName, onShow }: Props): ReactElement {
  return (
    <HasLessons value={true}>
      {sectionsOf(topics).map(({ id, title, introduction, isFolded = false, own }) => (
        <details key={id} id={id} className="topics" open={!isFolded}>
          <summary>
            <h2>
              {title} ({own.length})
            </h2>
          </summary>
          <p className="soft">{introduction}</p>
          <ul>
            {own.map((topic) => (
              <TopicCard key={topic.title} topic={topic} otherName={otherName} onShow={onShow} />
            ))}
          </ul>
        </details>
      ))}
    </HasLessons>
  );
}
