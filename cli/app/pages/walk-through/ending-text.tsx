import { useQuery } from "@tanstack/react-query";
import { Lexer } from "marked";
import { type ReactElement, type ReactNode, useMemo } from "react";
import { Link } from "wouter";
import {
  calculateSheet,
  fenceBody,
  findTechnology,
  readSheet,
  type ShownDesign,
  type WalkThroughStage,
  storedIn,
} from "../../../../graders/designs/index.ts";
import type { AppLink, MarkdownDocument } from "../../../ui/markdown/markdown-document.ts";
import { Markdown } from "../../../ui/markdown/markdown.tsx";
import { renderTokens } from "../../../ui/markdown/render-tokens.tsx";
import { Card } from "../../../ui/parts/card.tsx";
import { EXPECTATIONS } from "../../../ui/walk-through/anchors.ts";
import { findingSummary } from "../../../ui/walk-through/finding-text.ts";
import { billText, keptFix } from "../../../ui/walk-through/outcome-words.ts";
import type { PageData } from "../../../ui/worksheet/page-data.ts";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { ButtonLink } from "../../controls/button-link.tsx";
import { PlanLink } from "../../controls/plan-link.tsx";
import { useWorkspace } from "../../data/use-workspace.ts";
import type { TextProps } from "./answer-props.ts";
import { ChangeList } from "./change-list.tsx";
import { ENDING } from "./contents.ts";
import { PageTurn } from "./page-turn.tsx";
import { sheetSubject } from "../../../../graders/worksheets/index.ts";

const SECOND_CELL = /(?<=^\|[^|\n]*\|)[^|\n]*/gm;

const RESULTS = {
  alone: ["good", "Solved"],
  helped: ["good", "Solved with help"],
  read: ["strong", "Read"],
  none: ["", "Not done"],
} as const;

/** The finished design, a recap, and what to do next. */
export function EndingText({
  answer,
  learner,
  walkThrough,
  entry,
  boardOf,
}: TextProps): ReactElement {
  const { slug, page } = answer;
  const { stages, ending, expectations } = walkThrough;
  const { designs } = useWorkspace();
  const { data: hasFlaws } = useQuery({
    queryKey: ["has-flaws", slug],
    queryFn: () => designs.hasFlaws({ system: slug }),
  });
  const stores = useMemo(() => ourTablesIn(page, ending.design), [page, ending]);
  const levels = stages.filter(({ level }) => level !== undefined);
  const solved = levels.flatMap(({ id }) => learner.stages.get(id)?.solved ?? []);
  return (
    <>
      <Markdown document={linkProducts(ending.text)} />
      <ChangeList
        answer={answer}
        title="What has changed since the last stage"
        before={entry.before}
        design={ending.design}
        isOpen={false}
      />
      {boardOf()}
      {stores.length > 0 && (
        <>
          <h2>Our tables</h2>
          <p className="soft walk-hint">
            <code>pk</code> marks each column of the primary key.
          </p>
          <dl className="walk-tables">
            {stores.map(({ store, tables }) => (
              <div key={store}>
                <dt>{store}</dt>
                {tables.map((it) => (
                  <dd key={it}>
                    <code>{it}</code>
                  </dd>
                ))}
              </div>
            ))}
          </dl>
        </>
      )}
      <h2>How we got here</h2>
      {solved.length > 0 && (
        <p className="soft walk-hint">
          You solved {solved.length} of the {levels.length} stages that you can fix on the board,{" "}
          {solved.filter((it) => it === "alone").length} without help.
        </p>
      )}
      {solved.length < levels.length && (
        <p className="soft walk-hint">
          This page shows our fixes, so a stage that you solve from now on counts as solved with
          help.
        </p>
      )}
      <ol className="walk-recap">
        {stages.map((stage, at) => {
          const progress = learner.stages.get(stage.id);
          const [tone, label] = RESULTS[progress?.solved ?? (progress?.isDone ? "read" : "none")];
          return (
            <li key={stage.id}>
              <span>
                <Link href={ADDRESS.answerPart(slug, String(at + 1))}>{stage.title}</Link>
                <small>
                  <b>Problem:</b> {problemOf(stage)}
                </small>
                <small>
                  <b>Fix:</b> {keptFix(stage)?.title}.
                </small>
              </span>
              <span className="pill" data-tone={tone}>
                {label}
              </span>
            </li>
          );
        })}
      </ol>
      <h2 id={EXPECTATIONS}>{expectations.title}</h2>
      <Markdown document={expectations.text} />
      <h2>Now it is your turn</h2>
      <p>
        An interview starts from a blank board. Design this system from memory, now or in a day or
        two.
      </p>
      <p>
        <ButtonLink variant="primary" size="large" href={ADDRESS.design(slug)}>
          Design it yourself →
        </ButtonLink>
      </p>
      <ul className="cards walk-links">
        <li>
          <Card as={Link} padding="compact" href={ADDRESS.compareDesigns(slug)}>
            <small>If you have drawn a design</small> Compare yours with ours
          </Card>
        </li>
        {hasFlaws === true && (
          <li>
            <Card as={Link} padding="compact" href={ADDRESS.systemFlaws(slug)}>
              <small>In somebody else’s design for this problem</small> Find the flaw
            </Card>
          </li>
        )}
        <li>
          <Card as={Link} padding="compact" href={ADDRESS.newRound(slug)}>
            <small>Against the clock</small> Take the mock interview
          </Card>
        </li>
      </ul>
      <p>
        <PlanLink />
      </p>
      <PageTurn answer={answer} current={ENDING} />
    </>
  );
}

/** Summarizes a stage's problem for the recap. A stage about cost has no finding, so it shows the monthly bill. */
function problemOf({ design }: WalkThroughStage): ReactNode {
  const [finding] = design.findings;
  const problem = design.timeline?.harm ?? (finding && findingSummary(finding));
  if (problem === undefined) return `The bill is ${billText({ design })}.`;
  return renderTokens(Lexer.lexInline(problem));
}

/** Turns the product names in the second column of the ending's table into links to their technology pages. */
function linkProducts(ending: string): MarkdownDocument {
  const links: AppLink[] = [];
  const link = (word: string): string => {
    const technology = findTechnology(word);
    if (technology === undefined) return word;
    const address = ADDRESS.technology(technology.name);
    links.push({ href: address, address });
    return `[${word}](${address})`;
  };
  return { text: ending.replace(SECOND_CELL, (cell) => cell.replace(/\w+/g, link)), links };
}

/** For each store in a design, the tables that our full answer keeps there, as written in its data model. */
function ourTablesIn(
  { system, markdown }: PageData,
  { boxes }: ShownDesign,
): { store: string; tables: string[] }[] {
  const { worksheet } = readSheet(markdown);
  const subject = sheetSubject(system, worksheet);
  const { blueprint } = calculateSheet(subject, worksheet);
  return boxes.flatMap(({ name: store }) => {
    const tables = storedIn(blueprint, store)
      .flatMap((it) => it.tables)
      .map(({ place }) => fenceBody(markdown, place).replace(/^- /, ""));
    return tables.length === 0 ? [] : { store, tables: [...new Set(tables)] };
  });
}
