import type { ReactElement } from "react";
import { Link } from "wouter";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import type { WholeLesson } from "../../../workspace/api/lessons.ts";

export function NextSteps({
  lesson: { name, katas, next },
}: {
  readonly lesson: WholeLesson;
}): ReactElement {
  return (
    <div className="tiles">
      <Step href={ADDRESS.chapterCards(name)} kind="Test yourself" title="Cards on this lesson" />
      {katas.map(({ slug, title, minutes }) => (
        <Step
          key={slug}
          href={ADDRESS.kata(slug)}
          kind={`Build it · ${minutes} min`}
          title={title}
        />
      ))}
      {next && (
        <Step
          href={ADDRESS.lesson(next.name)}
          kind={`Read on · ${next.minutes} min`}
          title={next.title}
        />
      )}
    </div>
  );
}

function Step({
  href,
  kind,
  title,
}: Readonly<Record<"href" | "kind" | "title", string>>): ReactElement {
  return (
    <Link className="tile" href={href}>
      <small>{kind}</small>
      <strong>{title}</strong>
    </Link>
  );
}
