import { Fragment, type ReactElement, type ReactNode, useEffect, useRef } from "react";
import type { Run, RunStep, Told, WrongStep } from "../../../../graders/designs/index.ts";
import {
  actorText,
  DEFAULT_STOP,
  differingRows,
  expectedTitle,
  ranAsText,
  resultText,
  rowsBefore,
  rowsToList,
  rowTitle,
  viewNote,
} from "../../../ui/worksheet/run-words.ts";
import { Icon } from "../../controls/icon.tsx";
import type { Player } from "./player.tsx";
import { hasValueColumns, StoredCells } from "./run-cells.tsx";
import { RunCode } from "./run-code.tsx";
import { laneOf } from "./run-looks.ts";
import { StartRow } from "./run-start.tsx";

interface Props {
  readonly run: Run;
  readonly player: Player;
}

/** A run as a table: each statement with its values, the stored rows after it, and its result. */
export function RunTable({ run, player }: Props): ReactElement {
  const { stored, steps, wrong } = run;
  const scroller = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // Scroll only the table. `scrollIntoView` would also scroll the page on a phone.
    const row = scroller.current?.querySelector<HTMLElement>("tr[data-current]");
    if (row && scroller.current) scroller.current.scrollTop = scrollTopFor(row, scroller.current);
  }, []);
  const storedCount = hasValueColumns(run) ? stored.flatMap(({ columns }) => columns).length : 1;
  return (
    <div ref={scroller} className="run-table" role="region" aria-label="Run" tabIndex={0}>
      <table>
        <caption className="visually-hidden">{run.story}</caption>
        <Headings run={run} />
        <tbody>
          <StartRow run={run} columnCount={storedCount + 3} />
          {steps.map((step, index) => (
            <Fragment key={index}>
              <StepRow {...{ run, step, index, player }} />
              {wrong?.index === index && <ExpectedRow {...{ run, step, wrong, storedCount }} />}
            </Fragment>
          ))}
        </tbody>
      </table>
      {run.ranAs.length > 0 && <small>{ranAsText(run)}</small>}
    </div>
  );
}

/** The least scrolling that shows a step and the expected row below it. If both do not fit, the step's top wins. */
function scrollTopFor(row: HTMLElement, scroller: HTMLElement): number {
  const last = scroller.querySelector<HTMLElement>(".run-expected") ?? row;
  const headingPx = scroller.querySelector("thead")?.offsetHeight ?? 0;
  const showsEnd = last.offsetTop + last.offsetHeight - scroller.clientHeight;
  return Math.min(showsEnd, row.offsetTop - headingPx);
}

function Headings({ run }: { readonly run: Run }): ReactElement {
  const own = hasValueColumns(run) ? run.stored : undefined;
  const rowSpan = own?.length ? 2 : 1;
  return (
    <thead>
      <tr>
        <th scope="col" rowSpan={rowSpan}>
          Who
        </th>
        <th scope="col" rowSpan={rowSpan}>
          Statement
        </th>
        {own?.map((row, at) => (
          <th key={at} className="run-stored" colSpan={row.columns.length}>
            <b translate="no">{rowTitle(row)}</b> after each step
          </th>
        )) ?? (
          <th scope="col" className="run-stored">
            Changed rows
          </th>
        )}
        <th scope="col" rowSpan={rowSpan}>
          Result
        </th>
      </tr>
      {rowSpan > 1 && (
        <tr translate="no">
          {own?.flatMap(({ columns }, at) =>
            columns.map((name) => (
              <th key={`${at} ${name}`} scope="col" className="run-stored">
                <code>{name}</code>
              </th>
            )),
          )}
        </tr>
      )}
    </thead>
  );
}

interface StepProps extends Props {
  readonly step: RunStep;
  readonly index: number;
}

function StepRow({ run, step, index, player }: StepProps): ReactElement {
  const { actor, time, code, after, told } = step;
  const isWrong = run.wrong?.index === index;
  const isCurrent = player.at === index;
  const hasCode = code.length > 0;
  const note = viewNote(run, index);
  return (
    <tr
      data-tone={isWrong ? "bad" : undefined}
      data-current={isCurrent || undefined}
      data-lane={laneOf(run, step)}
    >
      <th scope="row">
        <button
          type="button"
          title="Mark this step on the board"
          aria-current={isCurrent ? "step" : undefined}
          onClick={() => player.seek(index)}
        >
          {actor && <i aria-hidden="true">{actor.charAt(0)}</i>}
          <b>{actorText(step)}</b>{" "}
          <span>
            {time} · {index + 1}/{run.steps.length}
          </span>
        </button>
        {isWrong && (
          <small>
            <Icon name="remove" /> First wrong step
          </small>
        )}
      </th>
      <td>{hasCode ? <RunCode code={code} /> : <b>{resultText(step)}</b>}</td>
      <StoredCells
        run={run}
        rows={after}
        comparedTo={rowsBefore(run, index)}
        listed={rowsToList(run, index)}
      />
      <td>
        {hasCode && <span>{resultText(step)}</span>}{" "}
        {step.stopsByDefault && <span>{DEFAULT_STOP}</span>} {note && <span>{note} </span>}
        <Reply actor={actor} told={told} />
      </td>
    </tr>
  );
}

interface ExpectedProps {
  readonly run: Run;
  readonly step: RunStep;
  readonly wrong: WrongStep;
  readonly storedCount: number;
}

function ExpectedRow({ run, step, wrong, storedCount }: ExpectedProps): ReactNode {
  const { expectedRows, expectedReply } = wrong;
  if (!expectedRows && !expectedReply) return undefined;
  return (
    <tr className="run-expected" data-tone="good">
      <th scope="row" colSpan={2}>
        {expectedTitle(step)}
      </th>
      {expectedRows ? (
        <StoredCells
          run={run}
          rows={expectedRows}
          comparedTo={step.after}
          listed={differingRows(step.after, expectedRows)}
        />
      ) : (
        storedCount > 0 && <td colSpan={storedCount} />
      )}
      <td>
        <Reply actor={step.actor} told={expectedReply} />
      </td>
    </tr>
  );
}

function Reply({ actor, told }: { actor: string; told: Told | undefined }): ReactNode {
  if (told === undefined) return undefined;
  return (
    <span className="run-told">
      {actor} is told <b>“{told.text}”</b>
    </span>
  );
}
