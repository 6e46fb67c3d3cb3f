import { type ReactElement, useDeferredValue, useMemo } from "react";
import {
  type Box,
  boxesToSize,
  calculate,
  type Calculation,
  capacityOf,
  formatQuantity,
  holdingsOf,
  holdingsText,
  isSized,
  loadSources,
  ownNameOf,
  parseWorksheet,
  percent,
  blueprintFor,
  resizeBox,
  sizeArithmetic,
  stepOf,
  type Subject,
  sum,
  isAboutSize,
} from "../../../../graders/designs/index.ts";
import { Arithmetic, type ArithmeticRow } from "./arithmetic.tsx";
import { useWhiteboard } from "../state/whiteboard.ts";
import { billText } from "../words/bill-text.ts";

type Rows = Readonly<Record<"load" | "sizing", readonly ArithmeticRow[]>>;

const NO_ROWS: Rows = { load: [], sizing: [] };
const LIMITS = "One machine handles";
const MAX_SOURCES = 2;

interface Props {
  readonly name: string;
  /** While kata asks for the size, the load is the user's to estimate, so it is folded away. */
  readonly isAsked?: boolean;
}

/** Where a box's load comes from, and what size follows from it. */
export function BoxLoad({ name, isAsked = false }: Props): ReactElement {
  const whiteboard = useWhiteboard();
  // The figures on the board need not wait for their explanation.
  const {
    subject,
    run,
    sheet: { text },
  } = useDeferredValue(whiteboard);
  const { load, sizing } = useMemo(() => {
    const calculation = run?.calculation;
    const box = calculation?.blueprint.design.boxes.find((it) => it.name === name);
    const hasWrongSize =
      run?.findings.some((it) => it.box === name && it.line === box?.line && isAboutSize(it)) ===
      true;
    return subject && calculation && box
      ? rowsOf(subject, calculation, text, box, hasWrongSize)
      : NO_ROWS;
  }, [subject, run, text, name]);
  if (isAsked)
    return (
      <>
        <Arithmetic rows={load.filter(([topic]) => topic === LIMITS)} />
        <details>
          <summary>Show kata's estimate of the load</summary>
          <Arithmetic rows={load.filter(([topic]) => topic !== LIMITS)} />
        </details>
      </>
    );
  return (
    <>
      <Arithmetic rows={load} />
      {sizing.length > 0 && (
        <details>
          <summary>How kata would size it</summary>
          <Arithmetic rows={sizing} />
        </details>
      )}
    </>
  );
}

/** kata's arithmetic would give the size away, so it waits until the user has a size that works. */
function rowsOf(
  subject: Subject,
  calculation: Calculation,
  text: string,
  box: Box,
  hasWrongSize: boolean,
): Rows {
  const sources = loadSources(calculation, box);
  if (sources.length === 0) return NO_ROWS;
  const rest = sum(sources.slice(MAX_SOURCES).map(({ share }) => share));
  const cost = calculation.costs.get(box);
  const isOpen = isSized(box) ? hasWrongSize : boxesToSize(calculation).includes(box);
  const sizing = (): ArithmeticRow[] => [
    ...sizeArithmetic(
      calculate(blueprintFor(subject, parseWorksheet(resizeBox(text, box, undefined)))),
      box.name,
    ),
    ["Your cost", cost ? billText(cost) : ""],
  ];
  const load = (
    <>
      {sources.slice(0, MAX_SOURCES).map(({ route, hop, arithmetic }, at) => (
        <div key={at}>
          <b>{route.task?.label ?? "A background job"}</b>
          {hop &&
            hop.verb !== "pass" &&
            `, step “${stepOf({ ...hop, name: hop.ownName ?? hop.name })}”`}
          : {arithmetic()}
        </div>
      ))}
      {rest >= 0.01 && `Other steps make up the remaining ${percent(rest)} of its load.`}
    </>
  );
  const holdings = holdingsOf(calculation.blueprint, box).map(({ data, bytes }) => ({
    data: ownNameOf(calculation.blueprint, data, { box: box.name }) ?? data,
    bytes,
  }));
  const rows: ArithmeticRow[] = [
    ["Peak load", load],
    ["It stores", capacityOf(box).role === "store" ? holdingsText(holdings) : ""],
    [LIMITS, limitsOf(box)],
  ];
  const isFilled = ([, value]: ArithmeticRow): boolean => value !== "";
  return { load: rows.filter(isFilled), sizing: isOpen ? [] : sizing().filter(isFilled) };
}

function limitsOf(box: Box): string {
  const { reads, writes, bytes, bytesPerSecond = 0 } = capacityOf(box);
  if (reads === undefined) return "";
  const calls =
    writes === undefined ? "requests/s" : `reads/s or ${formatQuantity(writes, "count")} writes/s`;
  const room =
    bytes === undefined
      ? `${formatQuantity(bytesPerSecond, "bandwidth")} of network traffic`
      : `${formatQuantity(bytes, "bytes")} of data`;
  return `${formatQuantity(reads, "count")} ${calls}, and ${room}`;
}
