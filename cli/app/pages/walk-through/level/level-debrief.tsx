import type { ReactElement } from "react";
import { type Debrief, dollars } from "../../../../../graders/designs/index.ts";
import { Markdown } from "../../../../ui/markdown/markdown.tsx";
import { keptFix } from "../../../../ui/walk-through/outcome-words.ts";
import { withCode } from "../../../whiteboard/findings/findings.tsx";
import type { LevelProps } from "../answer-props.ts";
import { compareFixes } from "./compare-fixes.ts";

/** What a solved level says about the learner's fix, and how ours compares with it. */
export function LevelDebrief({
  stage,
  verdict,
  debrief,
}: Pick<LevelProps, "stage" | "verdict"> & { readonly debrief: Debrief }): ReactElement {
  const { technique, ourTechnique, sameAs } = debrief;
  const kept = keptFix(stage);
  const listed = stage.fixes.find(({ id }) => id === sameAs);
  const isSameTechnique = technique !== undefined && technique.name === ourTechnique?.name;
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
