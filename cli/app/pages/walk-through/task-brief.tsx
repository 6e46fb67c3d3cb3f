import type { ReactNode } from "react";
import { Link } from "wouter";
import {
  amountsOf,
  assumptionValues,
  readBoard,
  withFigures,
} from "../../../../graders/designs/index.ts";
import { Markdown } from "../../../ui/markdown/markdown.tsx";
import { Card } from "../../../ui/parts/card.tsx";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import type { ChapterProps } from "./answer-props.ts";

/** The interviewer's question, and what they require of the requests that a walk-through builds. */
export function TaskBrief({ answer, walkThrough }: ChapterProps): ReactNode {
  const { system } = answer.page;
  const amounts = amountsOf(system, assumptionValues(system));
  const requests = readBoard(walkThrough.ending.design.sheet).diagrams.flatMap(({ id, steps }) =>
    steps.length === 0 ? [] : (system.design?.requests[id] ?? []),
  );
  const list = requests.map(
    ({ label, task }) => `- **${label}.** ${withFigures(task, system, amounts)}`,
  );
  return (
    <Card tone="strong" className="walk-aside">
      <h2 className="walk-caption">The interviewer asks</h2>
      <Markdown document={system.prompt} />
      <details>
        <summary>What each request must do</summary>
        <Markdown document={list.join("\n")} />
        <Link href={ADDRESS.answerPart(answer.slug, "requirements")}>
          All requirements and estimates
        </Link>
      </details>
    </Card>
  );
}
