import { type ReactElement, Suspense, useDeferredValue, useState } from "react";
import { Link } from "wouter";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { useWindowEvent } from "../../controls/use-window-event.ts";
import { useData } from "../../data/use-workspace.ts";
import { useReadLessons } from "./read-mark.tsx";
import { SearchResults } from "./search-results.tsx";

export function LessonsPage(): ReactElement {
  const lessons = useData(["lessons"], (workspace) => workspace.lessons.list());
  const read = useReadLessons();
  const [typed, setTyped] = useQueryInHistory();
  const query = useDeferredValue(typed.trim());
  const readCount = lessons.filter(({ name }) => read.includes(name)).length;
  return (
    <div className="page lessons-page">
      <title>Lessons · kata</title>
      <h1>Lessons</h1>
      <p className="lead">
        The ideas that interviews ask about, in the order to learn them.
        {readCount > 0 && ` You have read ${readCount} of ${lessons.length}.`}
      </p>
      <input
        type="search"
        aria-label="Search the lessons"
        placeholder="Search, for example “hot key”"
        maxLength={100}
        value={typed}
        onChange={({ target }) => setTyped(target.value)}
      />
      <Suspense>
        {query === "" ? (
          <ol className="tiles">
            {lessons.map(({ name, title, minutes, topics }, index) => (
              <li key={name}>
                <Link className="tile" href={ADDRESS.lesson(name)}>
                  <small>
                    Lesson {index + 1} · {minutes} min
                    {read.includes(name) && (
                      <span className="pill" data-tone="good">
                        Read
                      </span>
                    )}
                  </small>
                  <h2>{title}</h2>
                  <p>{topics.slice(0, 3).join(" · ")}</p>
                </Link>
              </li>
            ))}
          </ol>
        ) : (
          <SearchResults query={query} />
        )}
      </Suspense>
    </div>
  );
}

/** The query is kept with the browser's history entry, so that Back returns to its results. */
function useQueryInHistory(): [string, (query: string) => void] {
  const stored = (): string => (history.state as { query?: string } | null)?.query ?? "";
  const [query, setQuery] = useState(stored);
  useWindowEvent("hashchange", () => setQuery(stored()));
  useWindowEvent("popstate", () => setQuery(stored()));
  const change = (typed: string): void => {
    setQuery(typed);
    history.replaceState({ ...(history.state as object | null), query: typed }, "");
  };
  return [query, change];
}
