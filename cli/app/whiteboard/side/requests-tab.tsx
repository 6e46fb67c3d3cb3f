import type { ReactElement } from "react";
import {
  addJob,
  capacityOf,
  type Diagram,
  diagramAt,
  fenceBody,
  findBox,
  nameJob,
  setDiagramText,
} from "../../../../graders/designs/index.ts";
import { RequestBrief } from "../steps/request-brief.tsx";
import { TextArea, TextInput } from "../../controls/text-field.tsx";
import { useTracing } from "../state/use-tracing.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { questionsIn } from "../steps/place-questions.ts";
import { ConfirmAll } from "../steps/question-card.tsx";
import { StepRow } from "../steps/step-row.tsx";
import { Problems } from "../findings/findings.tsx";
import { keepingPlaces } from "../layout/keep-places.ts";
import { NeedsList } from "../steps/needs-list.tsx";
import { FindingList } from "../findings/finding-list.tsx";
import { showRequest } from "../state/keep-in-view.ts";
import { useDispatch } from "../state/use-ui.ts";
import { ActionButton } from "../actions/action-button.tsx";
import { pageActions } from "../actions/page-actions.ts";

const MAX_JOB_NAME_LENGTH = 40;

/** The task, and the steps of the selected request. */
export function RequestsTab(): ReactElement {
  const { sheet, board, diagram, subject, optional } = useWhiteboard();
  const dispatch = useDispatch();
  const jobs = board.diagrams.filter(({ isJob }) => isJob);
  const emptyJob = jobs.find(({ steps }) => steps.length === 0);
  const startJob = (): void => {
    if (emptyJob === undefined) sheet.edit(addJob);
    const id = emptyJob?.id ?? `job ${jobs.length + 1}`;
    dispatch.traceRequest(id);
  };
  return (
    <>
      {diagram === undefined && <p className="prompt">{subject?.system.prompt}</p>}
      {board.diagrams
        .filter((it) => it !== emptyJob || it === diagram)
        .map((it, index) => (
          <section key={index} className="request">
            <h2>
              <button
                type="button"
                aria-expanded={it === diagram}
                onClick={() =>
                  it === diagram ? dispatch.deselectRequest() : dispatch.selectRequest(it)
                }
              >
                {!it.isJob && <code>{it.id}</code>}
                <span>{it.isJob ? it.name : subject?.task.requests[it.id]?.label}</span>
                <span className="soft">
                  {it.steps.length === 0
                    ? optional.includes(it.id)
                      ? "optional"
                      : "to do"
                    : `${it.steps.length} step${it.steps.length === 1 ? "" : "s"}`}
                </span>
              </button>
            </h2>
            {it === diagram && <Steps diagram={it} />}
          </section>
        ))}
      <p>
        <button type="button" className="link" onClick={startJob}>
          Add a background job
        </button>
      </p>
      <p className="soft">
        Open Sheet to read about the data and the rules, and to write your estimates, tables and
        API.
      </p>
    </>
  );
}

function Steps({ diagram }: { readonly diagram: Diagram }): ReactElement {
  const whiteboard = useWhiteboard();
  const { sheet, board, run, questions } = whiteboard;
  const dispatch = useDispatch();
  const { isTracing, caller, place, call } = useTracing();
  const last = findBox(board, diagram.steps[(place?.count ?? 0) - 1]?.to);
  const design = run?.report.design;
  const isInside = (line = 0): boolean => diagramAt(board, line) === diagram;
  return (
    <div className="request-body" ref={showRequest}>
      {diagram.isJob && (
        <label className="job-name">
          Name of this background job
          <TextInput
            value={diagram.headingLine === undefined ? "" : diagram.name}
            placeholder={diagram.name}
            maxLength={MAX_JOB_NAME_LENGTH}
            onText={(typed) =>
              sheet.edit((text) => nameJob(text, diagram, typed), `name ${diagram.id}`)
            }
          />
        </label>
      )}
      <RequestBrief />
      <NeedsList />
      <ol className="steps">
        {diagram.steps.map((step, index) => (
          <StepRow key={index} diagram={diagram} step={step} index={index} />
        ))}
      </ol>
      {diagram.steps.length > 0 && <ConfirmAll questions={questionsIn(questions, diagram)} />}
      <Problems notes={(design ?? board).problems.filter(({ line }) => isInside(line))} />
      <FindingList
        isOwn={({ line }) => isInside(line) && diagram.steps.every((it) => it.line !== line)}
      />
      <div className="row">
        <ActionButton action={pageActions(whiteboard, dispatch).toggleTracing} />
        {isTracing &&
          caller !== undefined &&
          ["service", "worker", "gpu"].includes(caller.kind) && (
            <button type="button" onClick={() => call(caller, caller)}>
              Add a step inside {caller.name}
            </button>
          )}
        {/* A click on a store calls it again, so its change stream needs a way in. */}
        {isTracing &&
          last !== undefined &&
          last !== caller &&
          capacityOf(last).role === "store" && (
            <button type="button" onClick={() => dispatch.chooseCaller(last.name)}>
              Start the next arrow at {last.name}
            </button>
          )}
      </div>
      <details>
        <summary>Edit as Mermaid</summary>
        {diagram.fences.map((fence, index) => (
          <TextArea
            key={index}
            className="slot"
            aria-label={`Mermaid text of ${diagram.name}`}
            value={fenceBody(sheet.text, fence)}
            onText={(typed) =>
              sheet.edit(
                keepingPlaces((text) => setDiagramText(text, fence, typed)),
                `${diagram.id} ${index}`,
              )
            }
          />
        ))}
      </details>
    </div>
  );
}
