import { type ReactElement, useState } from "react";
import { Link } from "wouter";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import type { DesignSummary } from "../../../workspace/api/designs.ts";
import { FilterBar } from "../../controls/filter-bar.tsx";
import { type Groups, NO_FILTER, filtered } from "../../controls/list-filter.ts";
import { useData } from "../../data/use-workspace.ts";
import { OpenRoundNotice } from "./open-round-notice.tsx";

const LEVELS = {
  beginner: "Start here",
  intermediate: "Intermediate",
  advanced: "Advanced",
  unreadable: "Cannot be opened",
};

const GROUPS: Groups<DesignSummary> = {
  All: () => true,
  "In progress": ({ state }) => state === "begun",
  "Holds up": ({ state }) => state === "holds",
};

/** Outlives the page, so that Back returns to the same list. */
let lastFilter = NO_FILTER;

export function DesignList(): ReactElement {
  const [designs, { open }] = useData(["designs"], ({ designs, rounds }) =>
    Promise.all([designs.list(), rounds.overview()]),
  );
  const [filter, setFilter] = useState(lastFilter);
  const found = filtered(
    designs,
    GROUPS,
    filter,
    (it) => `${it.slug} ${it.title} ${it.level} ${it.prompt}`,
  );
  return (
    <div className="page designs-page">
      <title>Design · kata</title>
      <h1>Design a system</h1>
      <p className="lead">
        Draw the boxes, trace each request, and see where the load breaks your design. Then try it
        in a mock interview, against the clock.
      </p>
      <FilterBar
        label="Filter systems"
        placeholder="Filter by name or topic, such as Twitter or video"
        items={designs}
        groups={GROUPS}
        filter={filter}
        onChange={(next) => setFilter((lastFilter = next))}
      />
      <p role="status">{found.length === 0 && "No system matches this filter."}</p>
      {open?.format === "design" && <OpenRoundNotice open={open} />}
      {Object.entries(LEVELS).map(([level, heading]) => {
        const ofLevel = found.filter((it) => it.level === level);
        return (
          ofLevel.length > 0 && (
            <section key={level}>
              <h2>{heading}</h2>
              <ul className="tiles">
                {ofLevel.map((it) => (
                  <DesignTile key={it.slug} {...it} />
                ))}
              </ul>
            </section>
          )
        );
      })}
    </div>
  );
}

function DesignTile({ slug, title, prompt, state }: DesignSummary): ReactElement {
  return (
    <li>
      <Link className="tile" href={ADDRESS.design(slug)}>
        <h3>
          {title}
          {state === "holds" && (
            <span className="pill" data-tone="good">
              Holds up
            </span>
          )}
          {state === "begun" && (
            <span className="pill" data-tone="strong">
              In progress
            </span>
          )}
        </h3>
        <p>{prompt}</p>
      </Link>
    </li>
  );
}
