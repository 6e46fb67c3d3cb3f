import { createHash } from "node:crypto";
import { atVersion } from "../../compat/worksheet-versions.ts";
import type { Overrides } from "../definition/assumption-values.ts";
import type { System } from "../definition/system.ts";
import { DIAGRAM_POINTS, judgeDiagram } from "../diagram/judge-diagram.ts";
import { parseDiagram } from "../diagram/parse-diagram.ts";
import { requiredFlows } from "../diagram/required-flow.ts";
import type { Worksheet } from "../document/parse-worksheet.ts";
import { SLOT_IDS, type SlotId } from "../document/slots.ts";
import { namesWithFix } from "../prose/judge-prose.ts";
import { API_POINTS, judgeApi } from "./api/judge-api.ts";
import { DATA_MODEL_POINTS, judgeDataModel } from "./data-model/judge-data-model.ts";
import { type EstimateGrade, gradeEstimates } from "./estimates/grade-estimates.ts";
import { type OwnAssumptions, readAssumptions } from "./estimates/own-assumptions.ts";
import { type Expectation, claimedPoints, expectationsOf } from "./expectations.ts";
import { judgeCoverage } from "./judge-coverage.ts";
import { type ScoredPart, judgeMark } from "./judge-mark.ts";
import { nextKatas } from "./next-katas.ts";
import { remarkOnEstimates } from "./remark-on-estimates.ts";
import { type Ruling, findRuling } from "./rulings.ts";
import { type Score, add, score, sum } from "./score.ts";
import type { WorksheetReport } from "./worksheet-report.ts";

const ESTIMATE_POINTS = 35;

export interface GradeOptions {
  /** False leaves the coverage hints out. */
  readonly hints: boolean;
  /** Percent of the computed and matched points. */
  readonly threshold: number;
  /** Assumptions that changed after the sheet was written, as in an interview's twist. */
  readonly set?: Overrides;
  readonly rulings?: readonly Ruling[];
  /** Whether a kata can be started. Only those are recommended; by default, none. */
  readonly isReady?: (slug: string) => boolean;
}

/** Grades a parsed worksheet against its system. Pure: the same input gives the same report. */
export function gradeWorksheet(
  definition: System,
  worksheet: Worksheet,
  { hints, threshold, set = {}, rulings = [], isReady = () => false }: GradeOptions,
): WorksheetReport {
  const system = atVersion(definition, worksheet.front?.version ?? definition.version);
  const overrides = { ...worksheet.front?.set, ...set };
  const assumptions = readAssumptions(system, worksheet, set);
  const rows = gradeEstimates(system, worksheet.rows, assumptions.values);
  const estimates = score(ESTIMATE_POINTS * creditOf(rows), ESTIMATE_POINTS);
  const diagram = gradeDiagram(system, worksheet);
  const api = gradeApi(system, worksheet);
  const dataModel = gradeDataModel(system, worksheet, rows, assumptions);
  const computed = add(estimates, diagram);
  const matched = add(api, dataModel);
  const coverage = hints ? judgeCoverage(system, worksheet, rulings) : null;
  const scores = { estimates: { ...estimates, rows }, diagram, api, dataModel };
  const { reached, emptyParts } = judgeMark(worksheet, scores, threshold);
  const expectations = expectationsOf(scores).map((it) => withRuling(it, worksheet, rulings));
  const isRuled = expectations.some(({ ruling }) => ruling !== undefined);
  const filled = SLOT_IDS.filter((id) => bodyOf(worksheet, id).trim() !== "");
  const parts = { estimates: rows, diagram, api, dataModel, coverage };
  return {
    schemaVersion: 1,
    system: system.slug,
    title: system.title,
    definitionVersion: system.version,
    overrides,
    variantHash: hashOf([system.slug, system.version, Object.entries(overrides).toSorted(byName)]),
    parsed: {
      rows: {
        filled: rows.filter(({ status }) => status !== "blank" && status !== "missing").length,
        asked: rows.length,
      },
      slots: { filled: filled.length, asked: SLOT_IDS.length },
    },
    computed,
    estimates: scores.estimates,
    diagram,
    matched,
    api,
    dataModel,
    hints: coverage,
    notJudged: system.rubric.map(({ label }) => label),
    problems: worksheet.problems,
    remarks: [
      ...versionRemark(system, worksheet),
      ...assumptions.remarks,
      ...ungradedRemarks(definition, worksheet),
      ...remarkOnEstimates(system, worksheet, rows),
      ...dataModel.remarks,
      ...api.remarks,
    ],
    nextKatas: nextKatas(system, parts, isReady),
    threshold,
    emptyParts,
    reached,
    expectations,
    claimed: isRuled ? judgeMark(worksheet, withClaims(scores, expectations), threshold) : null,
  };
}

function withRuling(
  it: Expectation,
  worksheet: Worksheet,
  rulings: readonly Ruling[],
): Expectation {
  const ruling = findRuling(worksheet, it.id, rulings);
  // A rejection applies only to its own line, not to another that has matched since.
  const applies =
    ruling?.line !== undefined &&
    (ruling.ruling === "accept" || (it.line ?? ruling.line) === ruling.line);
  return applies ? { ...it, ruling } : it;
}

function withClaims(
  scores: Readonly<Record<ScoredPart, Score>>,
  expectations: readonly Expectation[],
): Record<ScoredPart, Score> {
  const claimed = (part: ScoredPart, prefix: string = part): Score => {
    const own = expectations.filter(({ id }) => id.startsWith(`${prefix}.`));
    return score(scores[part].points + sum(own.map(claimedPoints)), scores[part].of);
  };
  return {
    estimates: claimed("estimates"),
    dataModel: claimed("dataModel"),
    api: claimed("api"),
    diagram: claimed("diagram", "flows"),
  };
}

/** Remarks on content that was not graded. */
function ungradedRemarks(system: System, { rows, slots }: Worksheet): WorksheetReport["remarks"] {
  const isKnown = (id: string): boolean =>
    Object.hasOwn(system.estimates, id) || Object.hasOwn(system.assumptions, id);
  const unknown = [...rows.values()].filter(
    ({ id, answer, how }) => !isKnown(id) && answer + how !== "",
  );
  return [
    ...unknown.slice(0, 10).map(({ id, line }) => ({
      line,
      slot: id,
      text: "this sheet has no such row, so it was not graded",
    })),
    ...[...slots.values()].flatMap(({ id, notesLine }) =>
      notesLine === undefined
        ? []
        : [
            {
              line: notesLine,
              slot: id,
              text: "text outside the block counts as your notes and was not graded",
            },
          ],
    ),
  ];
}

/** The text of a slot, or "" if it is missing. */
function bodyOf(worksheet: Worksheet, id: SlotId): string {
  return worksheet.slots.get(id)?.body ?? "";
}

function gradeDiagram(system: System, worksheet: Worksheet): WorksheetReport["diagram"] {
  const slot = worksheet.slots.get("diagram");
  const diagram = parseDiagram(slot?.body ?? "", slot?.line);
  const bottlenecks = worksheet.slots.get("bottlenecks");
  const verdict = judgeDiagram(diagram, requiredFlows(system), (label) =>
    bottlenecks === undefined ? false : namesWithFix(bottlenecks, label),
  );
  return {
    ...score(sum(Object.values(verdict.points)), sum(Object.values(DIAGRAM_POINTS))),
    line: slot?.line ?? null,
    isDrawn: diagram.boxes.length > 0,
    verdict,
    unreadable: diagram.problems,
  };
}

function gradeApi(system: System, worksheet: Worksheet): WorksheetReport["api"] {
  const line = worksheet.slots.get("api")?.line ?? 1;
  const verdict = judgeApi(bodyOf(worksheet, "api"), line, system.operations);
  return { ...verdict, ...score(verdict.points, API_POINTS) };
}

function gradeDataModel(
  system: System,
  worksheet: Worksheet,
  rows: readonly EstimateGrade[],
  { values }: OwnAssumptions,
): WorksheetReport["dataModel"] {
  const slot = worksheet.slots.get("dataModel");
  const counts = rows.filter(({ kind }) => kind === "count");
  const keyLength = values.get("keyLength")?.value;
  const verdict = judgeDataModel(slot?.body ?? "", slot?.line ?? 1, system.entities, {
    counts: new Map(counts.map(({ id, value, expected }) => [id, value ?? expected])),
    ...(keyLength === undefined ? {} : { keyLength }),
  });
  return { ...verdict, ...score(verdict.points, DATA_MODEL_POINTS) };
}

function versionRemark(system: System, { front }: Worksheet): WorksheetReport["remarks"] {
  if (front === undefined || front.version === system.version) return [];
  const text = `written for version ${front.version} of ${system.slug}, graded by version ${system.version}`;
  return [{ line: 1, slot: "version", text }];
}

function creditOf(rows: readonly EstimateGrade[]): number {
  const total = sum(rows.map(({ points }) => points));
  return total === 0 ? 0 : sum(rows.map(({ points, credit }) => points * credit)) / total;
}

function byName([a]: readonly [string, string], [b]: readonly [string, string]): number {
  return a < b ? -1 : 1;
}

function hashOf(value: unknown): string {
  return createHash("sha256").update(JSON.stringify(value)).digest("hex").slice(0, 12);
}
