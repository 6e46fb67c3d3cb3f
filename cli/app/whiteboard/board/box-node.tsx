import { Handle, type Node, type NodeProps, Position } from "@xyflow/react";
import type { KeyboardEvent, ReactElement, ReactNode } from "react";
import { percent } from "../../../../graders/designs/calculate/use.ts";
import type { BoxVerdict } from "../../../../graders/designs/judge/design-verdict.ts";
import type { Box } from "../../../../graders/designs/graph/design.ts";
import type { BoxOutcome } from "../../../../graders/designs/judge/what-if.ts";
import { Icon } from "../../controls/icon.tsx";
import { gaugeOf } from "./gauge.ts";
import { MARKS, type Mark } from "./marks.ts";
import { KINDS, countsOf } from "../layout/kinds.ts";

export type BoxNodeType = Node<
  {
    readonly box: Box;
    readonly verdict: BoxVerdict | undefined;
    readonly outcome: BoxOutcome | undefined;
    /** Its requests a second, which it shows until it has a size. */
    readonly rate: number;
    /** What the report holds against it, or asks about it. */
    readonly mark: Mark | undefined;
    /** What the scenario has done to it. */
    readonly events: readonly string[];
    readonly isSelected: boolean;
    /** Classes for its part in what is going on. */
    readonly states: readonly string[];
    readonly onClick: () => void;
    readonly onKeyDown: (event: KeyboardEvent) => void;
  },
  "box"
>;

const RATE = new Intl.NumberFormat("en", { notation: "compact", maximumSignificantDigits: 2 });

export function BoxNode({ data }: NodeProps<BoxNodeType>): ReactElement {
  const { box, verdict, outcome, rate, mark, events, isSelected, states, onClick, onKeyDown } =
    data;
  const { isDown = false } = outcome ?? {};
  const use =
    verdict?.size === undefined && outcome?.overload === undefined ? undefined : outcome?.use;
  const { shards = box.shards, copies = box.copies } = verdict?.size ?? {};
  const { fullness = 0 } = verdict ?? {};
  const gauge = use === undefined ? undefined : gaugeOf(use, fullness);
  const level = isDown ? "down" : (gauge?.level ?? "");
  // Beside a figure in the thousands, there is no room for the other.
  const figure = (limit: "load" | "data", text: string): ReactNode =>
    gauge?.limit === limit ? (
      <span>{text}</span>
    ) : (
      (gauge?.share ?? 0) < 10 && <span className="slack">{text}</span>
    );
  const isMany = (shards ?? 0) * (copies ?? 1) > 1;
  const classes = ["box", KINDS[box.kind].family, level, isMany ? "many" : "", ...states];
  return (
    <>
      <button
        type="button"
        className={classes.join(" ")}
        data-box={box.name}
        title={box.name}
        aria-pressed={isSelected}
        onClick={onClick}
        onKeyDown={onKeyDown}
      >
        <span
          className="fill"
          style={{ backgroundSize: `${100 * Math.min(1, gauge?.share ?? 0)}% 100%` }}
        />
        <Icon name={box.kind} />
        <span className="name">{box.name}</span>
        <span className="size">
          {sizeText(box, shards, copies)}
          {verdict?.size?.isStated === false && <abbr title="sized by kata">*</abbr>}
        </span>
        {isDown && <span className="use">down</span>}
        {gauge !== undefined && (
          <span className="use">
            {figure("load", `${percent(use ?? 0)} load`)}{" "}
            {fullness > 0 && figure("data", `${percent(fullness)} full`)}
          </span>
        )}
        {level === "" && rate > 0 && (
          <span className="use" title="requests a second">
            {RATE.format(rate)}/s
          </span>
        )}
        {verdict?.regions !== undefined && (
          <span className="regions">
            {verdict.regions} region{verdict.regions === 1 ? "" : "s"}
          </span>
        )}
        {events.length > 0 && <span className="events">{events.join(", ")}</span>}
        {mark !== undefined && (
          <span
            className={`flag ${mark}`}
            role="img"
            aria-label={MARKS[mark].label}
            title={MARKS[mark].label}
          >
            {MARKS[mark].sign}
          </span>
        )}
      </button>
      <Handle type="target" position={Position.Top} isConnectableStart={false} />
      <Handle type="source" position={Position.Bottom} isConnectableEnd={false} />
    </>
  );
}

function sizeText({ kind }: Box, shards: number | undefined, copies: number | undefined): string {
  const count = (amount: number, noun: string): string =>
    `${Math.round(amount).toLocaleString("en")} ${noun}${amount === 1 ? "" : "s"}`;
  if (countsOf(kind).includes("shards") && (shards ?? copies) !== undefined)
    return `${shards === undefined ? "? shards" : count(shards, "shard")} × ${copies ?? "?"}`;
  return shards === undefined || copies === undefined ? kind : count(shards * copies, "machine");
}
