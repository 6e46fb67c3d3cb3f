import { type ReactElement, useState } from "react";
import { Link } from "wouter";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import type { KataChapter, ListedKata } from "../../../workspace/api/katas.ts";
import { useData } from "../../data/use-workspace.ts";
import { StatePill } from "../state-pill.tsx";

const GROUPS: Readonly<Record<string, (kata: ListedKata) => boolean>> = {
  All: () => true,
  "Most asked": ({ isCore }) => isCore,
  Beginner: ({ level }) => level === "beginner",
  Started: ({ state }) => state === "started",
  Solved: ({ state }) => state === "solved",
};

/** Outlives the page, so that Back returns to the same list. */
let lastFilter = { text: "", group: "All" };

export function KataList(): ReactElement {
  const chapters = useData(["katas"], ({ katas }) => katas.list());
  const [filter, setFilter] = useState(lastFilter);
  const change = (part: Partial<typeof filter>): void =>
    setFilter((lastFilter = { ...filter, ...part }));
  const all = chapters.flatMap(({ katas }) => katas);
  const found = chapters
    .map((chapter) => ({ chapter, shown: matching(chapter, filter) }))
    .filter(({ shown }) => shown.length > 0);
  return (
    <div className="page kata-list">
      <title>Katas · kata</title>
      <h1>Katas</h1>
      <p className="lead">
        Build one part of a system in TypeScript, and the grader shows you where it breaks. Short of
        time? Stay with the most asked.
      </p>
      <search>
        <input
          type="search"
          aria-label="Filter katas"
          placeholder="Filter by name, chapter or level"
          value={filter.text}
          onChange={({ target }) => change({ text: target.value })}
        />
        {Object.entries(GROUPS).map(([group, includes]) => (
          <button
            key={group}
            type="button"
            aria-pressed={group === filter.group}
            onClick={() => change({ group })}
          >
            {group} <span className="soft">{all.filter(includes).length}</span>
          </button>
        ))}
      </search>
      <p role="status">{found.length === 0 && "No kata matches this filter."}</p>
      {found.map((each) => (
        <Chapter key={each.chapter.name} {...each} />
      ))}
    </div>
  );
}

function matching(
  { name, title, katas }: KataChapter,
  { text, group }: typeof lastFilter,
): ListedKata[] {
  const words = text.toLowerCase().split(/\s+/);
  return katas.filter((kata) => {
    const about = `${name} ${title} ${kata.slug} ${kata.title} ${kata.level}`.toLowerCase();
    return GROUPS[group]?.(kata) && words.every((word) => about.includes(word));
  });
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
      <ul>
        {shown.map((kata) => (
          <li key={kata.slug}>
            <Link href={ADDRESS.kata(kata.slug)}>
              <span className="title">
                {kata.title} {kata.isCore && <span className="pill">Most asked</span>}
              </span>
              <StatePill {...kata} />
              <span className="soft">{kata.level}</span>
              <span className="soft">{kata.minutes} min</span>
            </Link>
          </li>
        ))}
      </ul>
    </section>
  );
}
