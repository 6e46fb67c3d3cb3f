import { type ReactElement, useState } from "react";
import { PageHeader } from "../../../ui/parts/page-header.tsx";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import type { DesignSummary } from "../../../workspace/api/designs.ts";
import { ButtonLink } from "../../controls/button-link.tsx";
import { FilterBar, NoMatch } from "../../controls/filter-bar.tsx";
import { type Groups, NO_FILTER, filtered } from "../../controls/list-filter.ts";
import { useData } from "../../data/use-workspace.ts";
import { DesignTile, QuestionTile } from "./design-tile.tsx";
import { OpenRoundNotice } from "./open-round-notice.tsx";
import { OpenSheetButton } from "./open-sheet-button.tsx";
import { OwnQuestionButton } from "./own-question-button.tsx";

const LEVELS = {
  beginner: "Start here",
  intermediate: "Intermediate",
  advanced: "Advanced",
  unreadable: "Cannot be opened",
};

const GROUPS: Groups<DesignSummary> = {
  All: () => true,
  "In progress": ({ state }) => state === "begun",
  Passes: ({ state }) => state === "holds",
};

/** Kept at module level, so that Back returns to the same filtered list. */
let lastFilter = NO_FILTER;

export function DesignList(): ReactElement {
  const [designs, { open }, unseen, questions] = useData(["designs"], ({ designs, rounds, plan }) =>
    Promise.all([designs.list(), rounds.overview(), plan.unseenSystems(), designs.ownQuestions()]),
  );
  const [filter, setFilter] = useState(lastFilter);
  const found = filtered(
    designs,
    GROUPS,
    filter,
    (it) => `${it.slug} ${it.title} ${it.level} ${it.prompt} ${it.pack?.namespace ?? ""}`,
  );
  const foundQuestions = filtered(
    questions,
    { All: () => true, "In progress": () => true, Passes: () => false },
    filter,
    ({ title }) => title,
  );
  return (
    <div className="page designs-page">
      <title>Design · kata</title>
      <PageHeader
        title="Design problems"
        lead={
          <>
            New to a problem? Take its <strong>walk-through</strong>: a simple design breaks, and
            you fix it, stage by stage. Then <strong>design it yourself</strong> from a blank board,
            and see whether it passes.
          </>
        }
      />
      <div className="button-row mock-ways">
        <ButtonLink href={ADDRESS.anyRound()}>Mock interview</ButtonLink>
        <ButtonLink href={ADDRESS.anyRound("friend")}>Mock interview with a friend</ButtonLink>
        <OwnQuestionButton />
        <OpenSheetButton systems={designs.map(({ slug }) => slug)} />
      </div>
      <FilterBar
        label="Filter problems"
        placeholder="Filter by name or topic, such as Twitter or video"
        items={designs}
        groups={GROUPS}
        filter={filter}
        onChange={(next) => setFilter((lastFilter = next))}
      />
      <NoMatch
        noun="problem"
        isShown={found.length + foundQuestions.length === 0}
        query={filter.text}
        onClear={() => setFilter((lastFilter = NO_FILTER))}
      >
        <OwnQuestionButton variant="primary" words={filter.text} />
      </NoMatch>
      {open?.format === "design" && <OpenRoundNotice open={open} />}
      {foundQuestions.length > 0 && (
        <section>
          <h2>Your own questions</h2>
          <ul className="cards">
            {foundQuestions.map((it) => (
              <QuestionTile key={it.slug} {...it} />
            ))}
          </ul>
        </section>
      )}
      {sectionsOf(found).map(([heading, ofSection]) => (
        <section key={heading}>
          <h2>{heading}</h2>
          <ul className="cards">
            {ofSection.map((it) => (
              <DesignTile key={it.slug} {...it} roundDay={unseen[it.slug]} />
            ))}
          </ul>
        </section>
      ))}
    </div>
  );
}

/** Groups the problems into sections. Packs come first, because a student is looking for the coach's problems. */
function sectionsOf(designs: readonly DesignSummary[]): [heading: string, DesignSummary[]][] {
  const byLevel = Object.entries(LEVELS).flatMap(([level, heading]) =>
    designs
      .filter((it) => it.level === level)
      .map((design) => {
        const pack = level === "unreadable" ? undefined : design.pack;
        return { design, pack, heading: pack === undefined ? heading : packHeading(pack) };
      }),
  );
  const sections = new Map<string, DesignSummary[]>();
  for (const { design, heading } of byLevel.toSorted((a, b) => Number(!a.pack) - Number(!b.pack)))
    sections.set(heading, [...(sections.get(heading) ?? []), design]);
  return [...sections];
}

function packHeading({ namespace, author }: NonNullable<DesignSummary["pack"]>): string {
  return author === undefined
    ? `From the pack ${namespace}`
    : `From the pack ${namespace}, by ${author}`;
}
