import { type ReactElement, useDeferredValue, useMemo } from "react";
import {
  type Box,
  BOX_KINDS,
  type BoxColumn,
  isPlaced,
  partitionKeysFor,
  plainArrowsOf,
  readSheet,
  rowsIn,
  setBoxCell,
} from "../../../../graders/designs/index.ts";
import { IconButton } from "../../controls/icon.tsx";
import { TextInput } from "../../controls/text-field.tsx";
import { TechnologyLinks } from "../findings/technology-links.tsx";
import { countsOf, KINDS } from "../layout/kinds.ts";
import { linkKey } from "../layout/link.ts";
import { useWhiteboard, type Whiteboard } from "../state/whiteboard.ts";
import { dialectOf } from "../text/dialect.ts";
import { BoxName } from "./box-name.tsx";
import { DrawCard } from "./draw-card.tsx";
import { tableOf } from "./row-table.ts";
import type { Drawing } from "./use-drawing.ts";

const COUNTS = [
  ["machines", "Machines"],
  ["shards", "Shards"],
  ["copies", "Replicas"],
] as const;

interface Props {
  readonly drawing: Drawing;
  readonly box: Box;
}

/** The form for a box's name, kind, size, partition key and arrows. Only name and kind are required. */
export function DetailsCard({ drawing, box }: Props): ReactElement {
  const whiteboard = useWhiteboard();
  const { sheet, board, subject } = whiteboard;
  const { name, kind } = box;
  const row = board.table.find(({ line }) => line === box.line)?.row;
  const set = (column: BoxColumn, value: string): void =>
    sheet.edit((text) => setBoxCell(text, name, column, value), `${name} ${column}`);
  const counts = countsOf(box);
  const key = row?.["shard key"] ?? "";
  const hasKey = counts.includes("shards") || kind === "queue" || Boolean(key || row?.shards);
  const settled = useDeferredValue(whiteboard);
  const keys = useMemo(() => (hasKey ? keysFor(settled, name) : []), [hasKey, settled, name]);
  const regions = isPlaced(box) ? subject?.task.regions : undefined;
  return (
    <DrawCard box={name} label={`Details of ${name}`} size="form" onClose={drawing.close}>
      <header>
        <BoxName name={name} onDone={drawing.close} />
        <IconButton icon="remove" label="Close" onClick={drawing.close} />
      </header>
      <select
        aria-label="Kind"
        title={KINDS[kind].purpose}
        value={kind}
        onChange={({ target }) =>
          drawing.edit((text) => setBoxCell(text, name, "kind", target.value))
        }
      >
        {BOX_KINDS.map((option) => (
          <option key={option} value={option}>
            {KINDS[option].name}
          </option>
        ))}
      </select>
      <div className="draw-counts">
        {COUNTS.filter(([column]) => counts.includes(column) || row?.[column]).map(
          ([column, label]) => (
            <label key={column}>
              {label}
              <TextInput
                inputMode="numeric"
                placeholder="optional"
                value={row?.[column] ?? ""}
                onText={(typed) => set(column, typed)}
              />
            </label>
          ),
        )}
        {regions && (
          <label>
            Regions
            <TextInput
              placeholder={`1 to ${regions.count}`}
              value={row?.regions ?? ""}
              onText={(typed) => set("regions", typed)}
            />
          </label>
        )}
      </div>
      {hasKey && (
        <>
          <label title="For a key per table, type “orders by userID, items by orderID”.">
            Partition key
            <TextInput
              placeholder="optional"
              value={key}
              onText={(typed) => set("shard key", typed)}
            />
          </label>
          <div className="draw-chips" role="group" aria-label="Possible partition keys">
            {keys.map((option) => (
              <button
                key={option}
                type="button"
                translate="no"
                aria-pressed={option === key}
                onClick={() => set("shard key", option === key ? "" : option)}
              >
                {option}
              </button>
            ))}
          </div>
        </>
      )}
      <div className="draw-chips" role="group" aria-label="Arrows">
        {plainArrowsOf(board)
          .filter(({ from, to }) => from === name || to === name)
          .map((arrow) => (
            <button
              key={linkKey(arrow)}
              type="button"
              aria-label={`Arrow from ${arrow.from} to ${arrow.to}`}
              onClick={() => drawing.open({ type: "arrow", arrow })}
            >
              {arrow.from === name ? `→ ${arrow.to}` : `← ${arrow.from}`}
            </button>
          ))}
      </div>
      <TechnologyLinks box={box} />
    </DrawCard>
  );
}

/** Suggested partition keys: the columns of the box's tables, plus the keys of the data traced to it. */
function keysFor(whiteboard: Whiteboard, box: string): string[] {
  const { sheet, board, subject } = whiteboard;
  const columns = rowsIn(board, box, dialectOf(subject?.task))
    .flatMap((name) => tableOf(whiteboard, { box, name })?.columns ?? [])
    .map(({ name }) => name);
  const traced = subject ? partitionKeysFor(subject, readSheet(sheet.text).worksheet, box) : [];
  return [...new Set([...columns, ...traced])];
}
