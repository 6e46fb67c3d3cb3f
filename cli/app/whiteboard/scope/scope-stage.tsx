import { type ReactElement, useState } from "react";
import {
  fillStatement,
  readSheet,
  type ScopeEstimate,
  scopeOf,
  setFenceBody,
  signaturesText,
  statementFor,
} from "../../../../graders/designs/index.ts";
import { onFirstUse } from "../../controls/on-first-use.ts";
import { TextArea } from "../../controls/text-field.tsx";
import { NextButton } from "../frame/next-button.tsx";
import { Prose } from "../sheet/prose.tsx";
import { usePage } from "../state/page.ts";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard, type Whiteboard } from "../state/whiteboard.ts";
import { labelOf, orderedDiagrams, taskOf } from "../steps/requests.ts";
import { readParts } from "../text/read-parts.ts";
import { EstimateField } from "./estimate-field.tsx";
import { loadTables } from "./load-tables.ts";
import { skipBlankEstimates } from "./skip-blank-estimates.ts";

const BriefScope = onFirstUse(async () => (await import("./brief/brief-scope.tsx")).BriefScope);

export function ScopeStage(): ReactElement {
  return usePage().system.design.brief ? <BriefScope /> : <ProblemScope />;
}

/** The problem, the user's requirements, and the estimates one at a time. All of it is optional. */
function ProblemScope(): ReactElement {
  const whiteboard = useWhiteboard();
  const { sheet, subject, run } = whiteboard;
  const dispatch = useDispatch();
  const page = usePage();
  const system = subject?.system ?? page.system;
  const estimates = scopeOf(system, readSheet(sheet.text).worksheet);
  const [current, setCurrent] = useState(0);
  const estimate = estimates[current];
  const show = (at: number): void => {
    if (at < estimates.length) setCurrent(at);
    const next = at < estimates.length ? ".estimate input" : ".next-slot button";
    document.querySelector<HTMLElement>(next)?.focus();
  };
  const requirements = readParts(sheet.text).find(
    ({ section, token }) => section === "requirements" && token === undefined,
  );
  const startDrawing = (): void => {
    sheet.edit((text) => skipBlankEstimates(text, system));
    dispatch.showStage("draw");
  };
  return (
    <div className="scope">
      <section className="floats" aria-label="Scope">
        {/* Collapse the prompt after the first estimate, to make room for the assumptions. */}
        <details className="scope-task" open={current === 0}>
          <summary hidden={current === 0}>The problem</summary>
          {system.prompt}
        </details>
        {subject && (
          <details className="scope-requests">
            <summary>What it must do</summary>
            <Prose text={requirementsText(whiteboard, estimates)} />
          </details>
        )}
        {requirements && (
          <div>
            <h2>Requirements</h2>
            <TextArea
              aria-label="Requirements"
              placeholder="What is in, and what is out?"
              value={requirements.raw}
              onText={(typed) =>
                sheet.edit((text) => setFenceBody(text, requirements, typed), "requirements")
              }
            />
          </div>
        )}
        <div>
          <h2>
            Estimates{" "}
            <small>{run && `${run.report.estimates.of} points, `}not needed to pass</small>
          </h2>
          <div className="draw-chips" role="group" aria-label="Estimates">
            {estimates.map(({ id, label }, at) => (
              <button
                key={id}
                type="button"
                aria-label={`Estimate ${at + 1}: ${label}`}
                aria-pressed={at === current}
                onClick={() => show(at)}
              >
                {at + 1}
                {run?.report.estimates.rows.find((row) => row.id === id)?.credit === 1 && " ✓"}
              </button>
            ))}
          </div>
          {estimate && <EstimateField estimate={estimate} onNext={() => show(current + 1)} />}
        </div>
      </section>
      <NextButton onClick={startDrawing}>Start drawing</NextButton>
    </div>
  );
}

/** The problem in Markdown: its requirements, the requests that kata runs, and then its load and data. */
function requirementsText(whiteboard: Whiteboard, estimates: readonly ScopeEstimate[]): string {
  const { subject } = whiteboard;
  const signatures = subject ? signaturesText(subject.task) : "";
  const sections = [requirementsOf(whiteboard), signatures, loadTables(whiteboard, estimates)];
  return sections.join("\n\n").replace(/^## /gm, "### ");
}

/** The problem's statement, or else what each request must do. */
function requirementsOf(whiteboard: Whiteboard): string {
  const { subject, optional } = whiteboard;
  const statement = subject && statementFor(subject.task);
  if (subject && statement !== undefined)
    return fillStatement(statement, subject.system, subject.amounts);
  const requests = orderedDiagrams(whiteboard).filter(({ isJob }) => !isJob);
  const paragraphs = requests.map((request) => {
    const label = `${labelOf(whiteboard, request)}${optional.includes(request.id) ? " (optional)" : ""}`;
    return `**${label}.** ${taskOf(whiteboard, request) ?? ""}`;
  });
  return paragraphs.join("\n\n");
}
