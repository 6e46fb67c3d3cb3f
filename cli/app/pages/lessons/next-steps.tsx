import type { ReactElement } from "react";
import { Link } from "wouter";
import { Card } from "../../../ui/parts/card.tsx";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import type { WholeLesson } from "../../../workspace/api/lessons.ts";

export function NextSteps({
  lesson: { name, hasCards, katas, next },
}: {
  readonly lesson: WholeLesson;
}): ReactElement {
  return (
    <div className="cards">
      {hasCards && (
        <NextStep
          href={ADDRESS.chapterCards(name)}
          kind="Test yourself"
          title="Cards on this lesson"
        />
      )}
      {katas.map(({ slug, title, minutes }) => (
        <NextStep
          key={slug}
          href={ADDRESS.kata(slug)}
          kind={`Build it · ${minutes} min`}
          title={title}
        />
      ))}
      {next && (
        <NextStep
          href={ADDRESS.lesson(next.name)}
          kind={`Read on · ${next.minutes} min`}
          title={next.title}
        />
      )}
    </div>
  );
}

export function NextStep({
  href,
  kind,
  title,
}: Readonly<Record<"href" | "kind" | "title", string>>): ReactElement {
  return (
    <Card as={Link} href={href}>
      <small>{kind}</small>
      <strong>{title}</strong>
    </Card>
  );
}
