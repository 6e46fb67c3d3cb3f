import { type ReactElement, useMemo } from "react";
import { Link } from "wouter";
import { useData } from "../../data/use-workspace.ts";
import { indexPassages } from "./search-passages.ts";

export function SearchResults({ query }: { readonly query: string }): ReactElement {
  const passages = useData(["lesson-passages"], ({ lessons }) => lessons.passages());
  const search = useMemo(() => indexPassages(passages), [passages]);
  const results = useMemo(() => search(query), [search, query]);
  return (
    <>
      <p className="lead" role="status">
        {results.length === 0
          ? `Nothing matches “${query}”. Try fewer or different words.`
          : `The best matches for “${query}”`}
      </p>
      <ol className="tiles search-results">
        {results.map(({ address, lesson, heading, snippet }) => (
          <li key={address}>
            <Link className="tile" href={address}>
              <small>{lesson}</small>
              <h2>{heading}</h2>
              <p>
                {snippet.map(({ text, isMatch }, index) =>
                  isMatch ? <mark key={index}>{text}</mark> : text,
                )}
              </p>
            </Link>
          </li>
        ))}
      </ol>
    </>
  );
}
