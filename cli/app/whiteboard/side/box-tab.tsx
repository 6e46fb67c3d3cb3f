import { type ReactElement, useState } from "react";
import { dollars } from "../../../../graders/worksheet/design/calculate/cost.ts";
import { isPlaced } from "../../../../graders/worksheet/design/calculate/regions.ts";
import { percent } from "../../../../graders/worksheet/design/calculate/use.ts";
import { BOX_KINDS } from "../../../../graders/worksheet/definition/capacities.ts";
import { type Box, capacityOf } from "../../../../graders/worksheet/design/design.ts";
import type { BoxColumn } from "../../../../graders/worksheet/design/read/read-boxes.ts";
import {
  CAPACITY_COLUMNS,
  capacityCells,
} from "../../../../graders/worksheet/render/capacity-table.ts";
import { shownVerdict } from "../board/board-elements.ts";
import { KINDS, countsOf } from "../board/kinds.ts";
import { IconButton } from "../../controls/icon.tsx";
import { TextInput } from "../sheet/text-field.tsx";
import { useWhiteboard } from "../state/whiteboard.ts";
import { checksBesideQuestions } from "../steps/place-questions.ts";
import { QuestionCard } from "../steps/question-card.tsx";
import { nameProblem, removeBox, renameBox, setBoxCell } from "../text/edit-boxes.ts";
import { findBox } from "../text/read-board.ts";
import { Findings } from "./findings.tsx";
import { ShardKey } from "./shard-key.tsx";

const LABELS = { machines: "Machines", shards: "Shards", copies: "Copies" } as const;

export function BoxTab(): ReactElement {
  const { sheet, board, subject, ui, run, questions } = useWhiteboard();
  const box = findBox(board, ui.box);
  if (box === undefined)
    return <p className="soft">Pick a box on the board to name and size it.</p>;
  const { name, kind } = box;
  const row = board.table.find(({ line }) => line === box.line)?.row;
  const set = (column: BoxColumn, value: string): void =>
    sheet.edit((text) => setBoxCell(text, name, column, value), `${name} ${column}`);
  const counts = countsOf(kind);
  const key = row?.["shard key"] ?? "";
  const design = run?.report.design;
  const { size, fullness = 0, dollars: cost = 0 } = shownVerdict(design, name) ?? {};
  const faults = checksBesideQuestions(design).flatMap(({ label, faults: own }) =>
    own.filter((it) => it.box === name).map((it) => ({ ...it, text: `${label}: ${it.text}` })),
  );
  return (
    <div className="form">
      <NameField key={box.line} box={box} />
      <label>
        Kind
        <select value={kind} onChange={({ target }) => set("kind", target.value)}>
          {BOX_KINDS.map((it) => (
            <option key={it} value={it}>
              {KINDS[it].name}
            </option>
          ))}
        </select>
      </label>
      {(["machines", "shards", "copies"] as const)
        .filter((column) => counts.includes(column) || (row?.[column] ?? "") !== "")
        .map((column) => {
          const value = row?.[column] ?? "";
          const count = /^\d*$/.test(value) ? Number(value) : undefined;
          const stepper = (step: number): (() => void) | undefined =>
            count === undefined || count + step < 0
              ? undefined
              : () => set(column, String(count + step || ""));
          return (
            <div key={column} className="count">
              <label>
                {LABELS[column]}
                <TextInput
                  inputMode="numeric"
                  placeholder="not stated"
                  value={value}
                  onText={(it) => set(column, it)}
                />
              </label>
              <IconButton icon="minus" label={`Fewer ${column}`} onClick={stepper(-1)} />
              <IconButton icon="plus" label={`More ${column}`} onClick={stepper(1)} />
            </div>
          );
        })}
      {subject && (counts.includes("shards") || kind === "queue" || key !== "") && (
        <ShardKey task={subject.task} value={key} onText={(it) => set("shard key", it)} />
      )}
      {questions
        .filter((it) => row !== undefined && it.kind === "rule" && it.lines.includes(box.line))
        .map((it) => (
          <QuestionCard key={it.ask} question={it} />
        ))}
      {subject?.task.regions !== undefined && isPlaced(box) && (
        <label>
          Regions
          <TextInput
            placeholder={`1 to ${subject.task.regions.count}, each of this size`}
            value={row?.regions ?? ""}
            onText={(it) => set("regions", it)}
          />
        </label>
      )}
      {counts.includes("copies") && (
        <p className="soft">Copies count the primary. Reads spread over them, and writes do not.</p>
      )}
      <Findings
        faults={[
          ...board.problems.filter(({ line }) => row !== undefined && line === box.line),
          ...faults,
        ]}
      />
      {size?.isStated === false && (
        <p className="soft">* kata has sized this box, since you have not.</p>
      )}
      {cost > 0 && (
        <p>
          It costs {dollars(cost)} a month
          {fullness < 0.01 ? "" : `, and is ${percent(fullness)} full`}.
        </p>
      )}
      {capacityOf(box).role !== "outside" && <Capacity box={box} />}
      <button
        type="button"
        className="danger"
        onClick={() => sheet.edit((it) => removeBox(it, name))}
      >
        Delete this box and its steps
      </button>
    </div>
  );
}

/** A name changes every diagram, so it counts only once it is complete. */
function NameField({ box: { name } }: { readonly box: Box }): ReactElement {
  const { sheet, setUi } = useWhiteboard();
  const [typed, setTyped] = useState<string>();
  const wanted = (typed ?? name).replace(/\s+/g, " ").trim();
  const problem = wanted === name ? undefined : nameProblem(sheet.text, name, wanted);
  const commit = (): void => {
    if (problem !== undefined) return;
    setTyped(undefined);
    if (wanted === name) return;
    sheet.edit((text) => renameBox(text, name, wanted));
    setUi({ box: wanted });
  };
  return (
    <>
      <label>
        Name
        <input
          type="text"
          className={typed === undefined ? "bound" : ""}
          value={typed ?? name}
          aria-invalid={problem !== undefined}
          onFocus={({ target }) => target.select()}
          onChange={({ target }) => setTyped(target.value)}
          onBlur={commit}
          onKeyDown={({ key }) =>
            key === "Enter" ? commit() : key === "Escape" && setTyped(undefined)
          }
        />
      </label>
      <p className="problem" role="status">
        {problem}
      </p>
    </>
  );
}

function Capacity({ box }: { readonly box: Box }): ReactElement {
  const facts = capacityCells(capacityOf(box)).map((text, at) => [CAPACITY_COLUMNS[at + 1], text]);
  return (
    <>
      <h2>{countsOf(box.kind).length > 0 ? "One machine" : "Capacity"}</h2>
      <dl className="facts">
        {facts
          .filter(([, text]) => text !== "")
          .map(([term, text]) => (
            <div key={term}>
              <dt>{term}</dt>
              <dd>{text}</dd>
            </div>
          ))}
      </dl>
    </>
  );
}
