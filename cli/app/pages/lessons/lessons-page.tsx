import { Fragment, type ReactElement, useEffect } from "react";
import { Link } from "wouter";
import { Card } from "../../../ui/parts/card.tsx";
import { PageHeader } from "../../../ui/parts/page-header.tsx";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import type { LessonSummary } from "../../../workspace/api/lessons.ts";
import { goToSection } from "../../controls/go-to-section.ts";
import { useData } from "../../data/use-workspace.ts";
import { useReadLessons } from "./read-mark.tsx";

const TECHNOLOGIES_ID = "technologies";

export function LessonsPage({
  startsAtTechnologies = false,
}: {
  readonly startsAtTechnologies?: boolean;
}): ReactElement {
  const lessons = useData(["lessons"], (workspace) => workspace.lessons.list());
  const technologies = useData(["technologies"], (it) => it.lessons.listTechnologies());
  const read = useReadLessons();
  useEffect(() => {
    if (startsAtTechnologies) goToSection(TECHNOLOGIES_ID);
  }, [startsAtTechnologies]);
  const packs = new Map(
    lessons.flatMap(({ pack }) => (pack ? [[pack.namespace, pack.author]] : [])),
  );
  const readCount = lessons.filter(({ name }) => read.includes(name)).length;
  return (
    <div className="page lessons-page">
      <title>Lessons · kata</title>
      <PageHeader
        title="Lessons"
        lead={
          <>
            The ideas that interviews ask about, in the order to learn them, and then the{" "}
            <Link href={ADDRESS.technologies}>technologies</Link> to name.
            {readCount > 0 && ` You have read ${readCount} of ${lessons.length} lessons.`} To look
            something up, use the <Link href={ADDRESS.search}>search</Link>.
          </>
        }
      />
      {[...packs].map(([namespace, author]) => (
        <Fragment key={namespace}>
          <h2>
            From the pack {namespace}, by {author}
          </h2>
          <LessonTiles lessons={lessons.filter(({ pack }) => pack?.namespace === namespace)} />
        </Fragment>
      ))}
      <h2>Ideas</h2>
      <LessonTiles lessons={lessons.filter(({ pack }) => pack === undefined)} />
      {technologies.length > 0 && <h2 id={TECHNOLOGIES_ID}>Technologies</h2>}
      <ul className="cards">
        {technologies.map(({ name, reading, title, minutes, purpose }) => (
          <ReadingTile
            key={name}
            href={ADDRESS.technology(name)}
            caption={`${minutes} min`}
            title={title}
            summary={purpose}
            isRead={read.includes(reading)}
          />
        ))}
      </ul>
    </div>
  );
}

function LessonTiles({ lessons }: { readonly lessons: readonly LessonSummary[] }): ReactElement {
  const read = useReadLessons();
  return (
    <ol className="cards">
      {lessons.map(({ name, title, minutes, topics }, index) => (
        <ReadingTile
          key={name}
          href={ADDRESS.lesson(name)}
          caption={`Lesson ${index + 1} · ${minutes} min`}
          title={title}
          summary={topics.slice(0, 3).join(" · ")}
          isRead={read.includes(name)}
        />
      ))}
    </ol>
  );
}

interface TileProps extends Readonly<Record<"href" | "caption" | "title" | "summary", string>> {
  readonly isRead: boolean;
}

function ReadingTile({ href, caption, title, summary, isRead }: TileProps): ReactElement {
  return (
    <li>
      <Card as={Link} href={href}>
        <small>
          {caption}
          {isRead && (
            <span className="pill" data-tone="good">
              Read
            </span>
          )}
        </small>
        <h3>{title}</h3>
        <p>{summary}</p>
      </Card>
    </li>
  );
}
