import type { ReactElement } from "react";
import { Link } from "wouter";
import { BOX_KINDS, CAPACITIES, capacityCells } from "../../../../graders/designs/index.ts";
import { Card } from "../../../ui/parts/card.tsx";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { KINDS } from "../../whiteboard/layout/kinds.ts";
import type { ChapterProps } from "./answer-props.ts";

/** Labels for the first three cells that `capacityCells` returns. */
const LIMITS = ["Each second", "Each second, for any one key", "Can hold"];

/** The kinds of box in a walk-through, with the limits that a learner needs to estimate. */
export function BoxGuide({ walkThrough }: ChapterProps): ReactElement {
  const { start, stages, ending } = walkThrough;
  const chapters = [start, ...stages.flatMap(({ fixes }) => fixes), ending];
  const used = new Set(chapters.flatMap(({ design }) => design.boxes.map(({ kind }) => kind)));
  const kinds = BOX_KINDS.filter((it) => used.has(it) && CAPACITIES[it].role !== "outside");
  return (
    <Card as="details" isInset padding="compact" className="walk-changes walk-guide">
      <summary>What one machine of each kind can do</summary>
      {kinds.map((kind) => {
        const limits = capacityCells(CAPACITIES[kind]).slice(0, LIMITS.length);
        return (
          <p key={kind}>
            <b>{KINDS[kind].name}.</b> {KINDS[kind].purpose}.
            {limits.map(
              (limit, at) =>
                limit !== "" && (
                  <small key={at} className="soft">
                    {LIMITS[at]}: {limit}
                  </small>
                ),
            )}
          </p>
        );
      })}
      <p className="soft">
        These are round numbers for estimating. Real products differ: a key-value store's limit for
        one key, for example, is{" "}
        <Link href={ADDRESS.technology("dynamodb", "limits")}>DynamoDB's</Link>.
      </p>
    </Card>
  );
}
