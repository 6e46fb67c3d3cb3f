import { type ReactElement, type ReactNode } from "react";
import type { Diagram } from "../../../../graders/designs/index.ts";
import { Icon } from "../../controls/icon.tsx";
import { Dock } from "../frame/dock.tsx";
import { Prose } from "../sheet/prose.tsx";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { AddCard } from "./add-card.tsx";
import { JobCard } from "./job-card.tsx";
import { NewRowCard } from "./new-row-card.tsx";
import { OperationField } from "./operation-field.tsx";
import { useWithholdingSession } from "../interview/use-round.ts";
import { gistOf, goalsOf, labelOf, orderedDiagrams, taskOf } from "../steps/requests.ts";
import { TextCard } from "./text-card.tsx";
import { TraceCard } from "./trace-card.tsx";
import type { Tracer } from "./use-tracer.ts";
import { WorkCard } from "./work-card.tsx";

export type Panel = "task" | "text" | "job" | "add" | "data" | "work";

interface Props {
  readonly diagram: Diagram;
  readonly prompt: ReactNode;
  readonly panel: Panel | undefined;
  readonly onPanel: (panel: Panel | undefined) => void;
  readonly tracer: Tracer;
  /** The selected request's step list. */
  readonly children: ReactNode;
}

/** The Trace stage's dock: a button per request, the selected request's steps, and the dock's cards. */
export function RequestDock(props: Props): ReactElement {
  const { diagram, prompt, panel, onPanel, tracer, children } = props;
  const whiteboard = useWhiteboard();
  const { subject, optional } = whiteboard;
  const dispatch = useDispatch();
  const all = orderedDiagrams(whiteboard);
  const shown = all.filter(
    (it) => it === diagram || it.steps.length > 0 || !(it.isJob || optional.includes(it.id)),
  );
  const round = useWithholdingSession();
  const [label, task] = [labelOf(whiteboard, diagram), taskOf(whiteboard, diagram, round)];
  const operation = subject?.task.requests[diagram.id]?.operation;
  const work = subject?.task.work ?? {};
  const gist =
    diagram.steps.length > 0 ? undefined : gistOf(task ?? "Work that no user waits for.");
  const goals = goalsOf(whiteboard, diagram).join(" · ");
  const close = (): void => onPanel(undefined);
  const opener = (own: Panel, buttonContent: ReactNode, name?: string): ReactElement => (
    <button
      type="button"
      aria-label={name}
      title={name}
      aria-expanded={panel === own}
      onClick={() => onPanel(panel === own ? undefined : own)}
    >
      {buttonContent}
    </button>
  );
  const request = (
    <section className="traced-request floats" aria-label={label}>
      {gist && (
        <div className="request-gist">
          <Prose text={gist === task || task === undefined ? gist : `${gist} …`} />
        </div>
      )}
      {children}
      <div className="request-tools">
        {task !== undefined && task !== gist && opener("task", "Whole problem")}
        {Object.keys(work).length > 0 && opener("work", "Heavy work")}
        {diagram.isJob && opener("job", "Job")}
        <button type="button" onClick={() => dispatch.openEditor({ kind: "new" }, diagram.id)}>
          Add a step
        </button>
        {opener("text", <Icon name="katas" />, "Edit as text")}
      </div>
      <div className="request-line">
        {subject && operation !== undefined && (
          <OperationField key={diagram.id} {...{ subject, operation, label }} />
        )}
        {goals && <span className="request-goals">{goals}</span>}
      </div>
    </section>
  );
  return (
    <>
      <Dock label="Requests" prompt={prompt} middle={request}>
        {shown.map((it) => (
          <button
            key={it.line}
            type="button"
            aria-pressed={it === diagram}
            onClick={() => dispatch.traceRequest(it.id)}
          >
            {it.steps.length > 0 && (
              <span className="traced-tick" role="img" aria-label="Has steps:">
                <Icon name="check" />
              </span>
            )}
            {labelOf(whiteboard, it)}
          </button>
        ))}
        <hr />
        {opener(
          "add",
          <>
            <Icon name="plus" /> <span className="soft">Background job or more</span>
          </>,
          "Add a request, a background job or more",
        )}
      </Dock>
      {panel === "task" && task !== undefined && (
        <TraceCard title={label} isWide onClose={close}>
          <div>
            <Prose text={task} />
          </div>
        </TraceCard>
      )}
      {panel === "work" && <WorkCard work={work} onClick={tracer.click} onClose={close} />}
      {panel === "text" && <TextCard diagram={diagram} onClose={close} />}
      {panel === "job" && diagram.isJob && <JobCard job={diagram} onClose={close} />}
      {panel === "data" && <NewRowCard onClose={close} />}
      {panel === "add" && (
        <AddCard
          requests={all.filter((it) => !it.isJob && !shown.includes(it))}
          onAddData={() => onPanel("data")}
          onRelay={tracer.relay}
          onClose={close}
        />
      )}
    </>
  );
}
