import type { ReactNode } from "react";
import type { ChapterProgress, KataProgress } from "../../../graders/study/index.ts";
import { Card } from "../parts/card.tsx";
import { PageLink } from "./page-link.tsx";
import { counted } from "./plan-phrases.ts";

const STATES = { new: "", tried: "in progress", solved: "solved", "gave-up": "gave up" };

export function ChapterTile({ name, title, lesson, cards, katas }: ChapterProgress): ReactNode {
  const core = katas.filter(({ isCore }) => isCore);
  return (
    <Card as="li" className="chapter-tile">
      <h3>{title}</h3>
      {lesson !== "none" && (
        <p className="soft">
          <PageLink to="lesson" name={name}>
            {lesson === "read" ? "✓ Lesson read" : "Lesson not read yet"}
          </PageLink>
          {cards > 0 && (
            <>
              {" "}
              ·{" "}
              <PageLink to="chapterCards" name={name}>
                {counted(cards, "card")} answered
              </PageLink>
            </>
          )}
        </p>
      )}
      {katas.length > 0 && (
        <details>
          <summary>
            {counted(solvedAmong(katas), "kata")} solved
            {core.length > 0 && `, ${solvedAmong(core)} of ${core.length} core`}
            <span className="kata-marks">
              {katas.map(({ slug, state, isCore }) => (
                <i key={slug} data-state={state} data-core={isCore} />
              ))}
            </span>
          </summary>
          <ul>
            {katas.map((kata) => (
              <KataLine key={kata.slug} {...kata} />
            ))}
          </ul>
        </details>
      )}
    </Card>
  );
}

function KataLine({ slug, isCore, state, best, isByOlderSpec }: KataProgress): ReactNode {
  const facts = [
    isCore && "core",
    STATES[state],
    best !== null && `${best} points`,
    isByOlderSpec && "older version",
  ];
  return (
    <li>
      <PageLink to="kata" name={slug}>
        {slug}
      </PageLink>{" "}
      <small className="soft">{facts.filter(Boolean).join(", ")}</small>
    </li>
  );
}

function solvedAmong(katas: readonly KataProgress[]): number {
  return katas.filter(({ state }) => state === "solved").length;
}
