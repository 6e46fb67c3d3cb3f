import { type ReactElement, useState } from "react";
import { Link } from "wouter";
import { Card } from "../../../../ui/parts/card.tsx";
import { PageHeader } from "../../../../ui/parts/page-header.tsx";
import { ADDRESS } from "../../../../workspace/api/addresses.ts";
import type { KataChapter, ListedKata } from "../../../../workspace/api/katas.ts";
import { FilterBar, NoMatch } from "../../../controls/filter-bar.tsx";
import { type Filter, type Groups, NO_FILTER, filtered } from "../../../controls/list-filter.ts";
import { useData } from "../../../data/use-workspace.ts";
import { StatePill } from "../state-pill.tsx";

const GROUPS: Groups<ListedKata> = {
  All: () => true,
  "Most asked": ({ isCore }) => isCore,
  Python: ({ offersPython }) => offersPython,
  Beginner: ({ level }) => level === "beginner",
  Started: ({ state }) => state === "started",
  Solved: ({ state }) => state === "solved",
};

/** Kept at module level, so that Back returns to the same filtered list. */
let lastFilter = NO_FILTER;

export function KataList(): ReactElement {
  const chapters = useData(["katas"], ({ katas }) => katas.list());
  const [filter, setFilter] = useState(lastFilter);
  const all = chapters.flatMap(({ katas }) => katas);
  const found = chapters
    .map((chapter) => ({ chapter, shown: matching(chapter, filter) }))
    .filter(({ shown }) => shown.length > 0);
  return (
    <div className="page kata-list">
      <title>Katas · kata</title>
      <PageHeader
        title="Katas"
        lead="A kata is a short coding exercise. You build one part of a system in TypeScript or, where marked, in Python, and the grader shows you where it breaks. Short of time? Choose “Most asked”."
      />
      <FilterBar
        label="Filter katas"
        placeholder="Filter by name, chapter or difficulty"
        items={all}
        groups={GROUPS}
        filter={filter}
        onChange={(next) => setFilter((lastFilter = next))}
      />
      <NoMatch
        noun="kata"
        isShown={found.length === 0}
        query={filter.text}
        onClear={() => setFilter((lastFilter = NO_FILTER))}
      />
      {found.map((each) => (
        <Chapter key={each.chapter.name} {...each} />
      ))}
    </div>
  );
}

function matching({ name, title, katas }: KataChapter, filter: Filter): ListedKata[] {
  return filtered(
    katas,
    GROUPS,
    filter,
    (kata) => `${name} ${title} ${kata.slug} ${kata.title} ${kata.level}`,
  );
}

function Chapter({ chapter, shown }: { chapter: KataChapter; shown: ListedKata[] }): ReactElement {
  const { name, title, hasLesson, katas } = chapter;
  return (
    <section>
      <header>
        <h2>{title}</h2>
        <span className="soft">
          {katas.filter(({ state }) => state === "solved").length} of {katas.length} solved
        </span>
        {hasLesson && <Link href={ADDRESS.lesson(name)}>Read the lesson</Link>}
      </header>
      <Card as="ul" padding="flush">
        {shown.map((kata) => (
          <li key={kata.slug}>
            <Link href={ADDRESS.kata(kata.slug)}>
              <span className="title">
                {kata.title} <code>{kata.slug}</code>{" "}
                {kata.isCore && <span className="pill">Most asked</span>}{" "}
                {kata.offersPython && <span className="pill">Python</span>}
              </span>
              <StatePill {...kata} />
              <span className="soft">{kata.level}</span>
              <span className="soft">{kata.minutes} min</span>
            </Link>
          </li>
        ))}
      </Card>
    </section>
  );
}
