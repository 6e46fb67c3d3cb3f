import type { ReactElement } from "react";
import { type Debrief, dollars, duration } from "../../../../../graders/designs/index.ts";
import { Markdown } from "../../../../ui/markdown/markdown.tsx";
import { keptFix } from "../../../../ui/walk-through/outcome-words.ts";
import { withCode } from "../../../whiteboard/findings/findings.tsx";
import type { LevelProps } from "../answer-props.ts";

/** What a solved level says about the learner's fix, and how ours compares with it. */
export function LevelDebrief({
  stage,
  verdict,
  debrief,
}: Pick<LevelProps, "stage" | "verdict"> & { readonly debrief: Debrief }): ReactElement {
  const { technique, isSameTechnique, sameAs } = debrief;
  const kept = keptFix(stage);
  const listed = stage.fixes.find(({ id }) => id === sameAs);
  return (
    <div className="level-debrief">
      {technique && (
        <p>
          Your technique: <b>{technique.name}</b>. {!listed && technique.meaning}
        </p>
      )}
      {listed && (
        <>
          <h3>
            {listed === kept ? "Your fix is the same as ours" : "Your fix"}: {listed.title}
          </h3>
          <Markdown document={listed.text} />
        </>
      )}
      <p className="level-costs">
        <span>
          Your design <b>{dollars(verdict.dollarsPerMonth)}</b> a month
        </span>{" "}
        <span>
          Our design <b>{dollars(verdict.ourDollarsPerMonth)}</b> a month
        </span>
      </p>
      {kept && listed !== kept && (
        <>
          <h3>
            {isSameTechnique ? "We use the same technique" : "Our fix"}: {kept.title}
          </h3>
          <dl>
            {compareFixes(debrief, verdict).map(([heading, text]) => (
              <div key={heading}>
                <dt>{heading}</dt>
                <dd>{withCode(text)}</dd>
              </div>
            ))}
          </dl>
          <details open={!listed && verdict.dollarsPerMonth < verdict.ourDollarsPerMonth}>
            <summary>How ours works</summary>
            <Markdown document={kept.text} />
          </details>
        </>
      )}
    </div>
  );
}

/** How our fix differs from the learner's, as headings with their sentences. Only what was computed counts as better. */
export function compareFixes(
  { avoided, latencies, technique, ourTechnique }: Debrief,
  bill: { readonly dollarsPerMonth: number; readonly ourDollarsPerMonth: number },
): [heading: string, text: string][] {
  const gains = avoided.map((it) => `It avoids a failure that yours has: ${it}`);
  const costs: string[] = [];
  for (const { label, ms, ourMs } of latencies)
    (ourMs < ms ? gains : costs).push(
      `“${label}” takes ${duration(ourMs)} instead of ${duration(ms)}.`,
    );
  const { dollarsPerMonth: yours, ourDollarsPerMonth: ours } = bill;
  if (dollars(ours) !== dollars(yours)) {
    const difference = dollars(Math.abs(ours - yours));
    if (ours < yours) gains.push(`It saves ${difference} a month.`);
    else costs.push(`It costs ${difference} more a month.`);
  }
  const rows: [string, string][] = [
    ["What ours does better", gains.join(" ") || "Nothing that kata measures in this stage."],
  ];
  if (costs.length > 0) rows.push(["What ours costs", costs.join(" ")]);
  if (technique?.name === ourTechnique?.name) return rows;
  if (technique) rows.push([`Your trade-off: ${technique.name}`, technique.tradeOff]);
  if (ourTechnique) rows.push([`Our trade-off: ${ourTechnique.name}`, ourTechnique.tradeOff]);
  return rows;
}
