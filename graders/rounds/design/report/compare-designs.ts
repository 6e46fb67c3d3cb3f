import type { Board } from "../../../designs/edit/read-board.ts";
import { statementOf } from "../../../designs/messages/word.ts";
import { percent } from "../../../designs/quantity/figures.ts";
import { CAPACITIES } from "../../../designs/definition/capacities.ts";
import type { BoxVerdict } from "../../../designs/judge/design-verdict.ts";
import type { WorksheetReport } from "../../../designs/grading/worksheet-report.ts";
import type { ReportPart } from "./report-part.ts";
import { pointsOf } from "./score-round.ts";

type Side = ReadonlyMap<string, string>;

/**
 * The first and the final design side by side: each box, each request, and each check that either fails.
 * @param board the final design's, which names the background jobs
 */
export function compareDesigns(
  first: WorksheetReport,
  final: WorksheetReport,
  board: Board,
): ReportPart {
  const jobNames = board.diagrams.flatMap(({ isJob, steps, name }) =>
    isJob && steps.length > 0 ? name : [],
  );
  const table = (
    title: string,
    sideOf: (report: WorksheetReport) => Side,
    keep: (row: string[]) => boolean = () => true,
  ) => {
    const sides = [sideOf(first), sideOf(final)];
    const names = [...new Set(sides.flatMap((side) => [...side.keys()]))];
    const rows = names
      .map((name) => [name, ...sides.map((side) => side.get(name) ?? "-")])
      .filter(keep);
    const head = [title, `first (${pointsOf(first)} points)`, `final (${pointsOf(final)} points)`];
    return rows.length === 0
      ? []
      : [
          {
            head,
            rows: rows.map(([name = "", a = "", b = ""]) => [name, a, a === b ? "the same" : b]),
          },
        ];
  };
  const blocks = [
    ...table("box", boxesOf),
    ...table("request", (report) => requestsOf(report, jobNames)),
    ...table("test", faultsOf, ([, ...sides]) => sides.some((it) => it !== HOLDS && it !== "-")),
  ];
  return {
    title: "First and final design",
    blocks: final.diagram.isDrawn || first.diagram.isDrawn ? blocks : ["No request was traced."],
  };
}

const HOLDS = "holds";

function boxesOf({ design }: WorksheetReport): Side {
  return new Map(
    design?.boxes.filter(({ kind }) => kind !== "client").map((box) => [box.name, boxText(box)]),
  );
}

function boxText({ kind, size, use, regions = 1 }: BoxVerdict): string {
  if (size === undefined || use === undefined) return kind;
  const { shards, copies } = size;
  const machines =
    CAPACITIES[kind].role === "store"
      ? `${shards} × ${copies}`
      : `× ${Math.round(shards * copies)}`;
  return `${kind} ${machines}${regions > 1 ? ` in ${regions} regions` : ""}, ${percent(use)} at peak`;
}

function requestsOf({ design }: WorksheetReport, jobNames: readonly string[]): Side {
  const traced = design?.paths.filter(({ steps }) => steps.length > 0) ?? [];
  const jobs = traced.filter(({ request }) => request === null);
  // Two jobs with one name would share a row.
  const nameOf = (at: number): string => {
    const name = jobNames[at];
    return name !== undefined && jobNames.indexOf(name) === at ? name : `job ${at + 1}`;
  };
  return new Map(
    traced.map((path) => [
      path.request ?? nameOf(jobs.indexOf(path)),
      path.steps.map(({ text }, at) => `${at + 1}. ${text}`).join("\n"),
    ]),
  );
}

function faultsOf({ design }: WorksheetReport): Side {
  return new Map(
    design?.checks.map(({ label, faults }) => [label, faults.map(statementOf).join("\n") || HOLDS]),
  );
}
