import type { Blueprint } from "../../calculate/blueprint.ts";
import type { OpenQuestion } from "../../design/open-question.ts";
import { familyOf } from "../../rules/look-up.ts";
import { type Diagnostic, diagnosticKey } from "../../text/diagnostic.ts";
import type { ReportedFinding } from "../advice/findings.ts";
import { leftToDo } from "../advice/left-to-do.ts";
import type { ToDo, WrittenPart } from "../advice/to-do.ts";
import type { WorksheetReport } from "../points/worksheet-report.ts";
import type { DesignVerdict } from "../verdict/design-verdict.ts";
import { inOwnWords } from "../verdict/in-own-words.ts";
import { askOnBoard, howToDraw, lackText, withOwnColumns, withOwnRow } from "./ask-on-board.ts";
import { type BoardPlace, placeOf } from "./place.ts";

/** Something that kata must hear from the user before it can judge. */
export type OpenItem = {
  readonly key: string;
  readonly place: BoardPlace;
  /** In the user's own words, as is a question. */
  readonly says: Diagnostic;
  readonly line: number | undefined;
  /** Replaces the wording of `says`, which is then a hint. */
  readonly ask?: string | undefined;
  /** Whether what is already known to be broken comes first. */
  readonly canWait?: boolean;
} & (
  | { readonly kind: "unreadable" | "draw" | "size" | "partitionKey" }
  | { readonly kind: "proposals"; readonly questions: readonly OpenQuestion[] }
  | {
      readonly kind: "trace";
      readonly request: string;
      readonly isBegun: boolean;
      /** The first step that it lacks, and a sentence that says so. */
      readonly step: string;
      readonly lack: string;
    }
  | { readonly kind: "choose"; readonly question: OpenQuestion }
  /** `id` is that of the task's question. */
  | { readonly kind: "tick"; readonly id: string }
  | { readonly kind: "clarify"; readonly finding: ReportedFinding }
  | { readonly kind: "write"; readonly part: WrittenPart }
);

/** Sizes come after the steps, since a step changes the load, and the written parts come last. */
const ORDER: readonly OpenItem["kind"][] = [
  "unreadable",
  "proposals",
  "draw",
  "trace",
  "choose",
  "clarify",
  "tick",
  "size",
  "partitionKey",
  "write",
];

/** What a step means depends on the kinds of its boxes, and on what its data is. */
const MEANINGS = new Set(["confirm-kind", "ask-data", "ask-provider"]);
const ABOUT_TABLES = new Set(["ask-table", "ask-table-column"]);
const SIZES = /^(?:(?:machines|copies|shards)-missing|incident-needs-size)$/;

/** What is open, in the order in which to ask. A sheet that passes may still have questions that earn points. */
export function openItemsOf(
  report: WorksheetReport,
  blueprint: Blueprint,
  findings: readonly ReportedFinding[],
): OpenItem[] {
  const { design } = report;
  if (design === null) return [];
  const items: OpenItem[] = [];
  for (const toDo of leftToDo({ ...report, reached: false }, blueprint, findings)) {
    // Points can wait for the end, and tables and operations until the requests work.
    const isLater =
      toDo.kind === "fillIn" &&
      (toDo.part === "estimates" || toDo.says.rule.endsWith("-to-improve") || !design.isComputed);
    const item = isLater ? undefined : itemOf(toDo, blueprint, design.questions);
    if (item === undefined || items.some(({ key }) => key === item.key)) continue;
    const canWait = ABOUT_TABLES.has(toDo.says.rule) || isForPoints(design, toDo);
    items.push({ ...item, canWait, ask: askOnBoard(blueprint, toDo.says) });
  }
  const rank = ({ kind, says }: OpenItem): number =>
    MEANINGS.has(says.rule) ? 0.5 : ORDER.indexOf(kind);
  return items.toSorted((a, b) => rank(a) - rank(b));
}

/** Whether it belongs to one of the task's questions that no pass depends on. */
function isForPoints({ checks }: DesignVerdict, toDo: ToDo): boolean {
  if (toDo.kind === "settle")
    return familyOf(toDo.finding.check) === "question" && !toDo.finding.isGate;
  const faults = checks.filter(({ id }) => familyOf(id) === "question").flatMap((it) => it.faults);
  return faults.some((fault) => !fault.isGate && diagnosticKey(fault) === diagnosticKey(toDo.says));
}

function itemOf(
  toDo: ToDo,
  blueprint: Blueprint,
  questions: readonly OpenQuestion[],
): OpenItem | undefined {
  const { says, line } = toDo;
  const place = placeOf(blueprint, says, line);
  const item = { key: diagnosticKey(says), line, place, says: inOwnWords(blueprint, says) };
  switch (toDo.kind) {
    case "correct":
      return { ...item, kind: "unreadable" };
    case "confirm":
      return { ...item, kind: "proposals", questions: questions.filter(isProposal) };
    case "addBoxes":
      return { ...item, kind: "draw" };
    case "draw": {
      const { request, steps } = toDo;
      const route = blueprint.route(request);
      const [step = ""] = [...steps, ...(route?.missingSteps ?? [])];
      const isBegun = (route?.hops.length ?? 0) > 0;
      const lack = [lackText(blueprint.task, step), howToDraw(blueprint, step)].join(" ").trim();
      return { ...item, place: {}, kind: "trace", request, isBegun, step, lack };
    }
    case "answer":
      return questionItem(blueprint, toDo.question);
    case "fillIn":
      return { ...item, place: {}, kind: "write", part: toDo.part };
    case "settle": {
      const { finding } = toDo;
      const { rule, check } = finding;
      if (finding.isQuestion !== true) return undefined;
      if (SIZES.test(rule)) return { ...item, kind: "size" };
      if (check === "sizes") return { ...item, kind: "partitionKey" };
      return rule === "not-answered" || rule === "several-answers"
        ? { ...item, key: check, place: {}, kind: "tick", id: check.slice("question.".length) }
        : { ...item, kind: "clarify", finding };
    }
    default:
      return undefined;
  }
}

/** A question with answers to pick from, as the board asks it. */
export function questionItem(blueprint: Blueprint, asked: OpenQuestion): OpenItem {
  const [line] = asked.lines;
  const question = inOwnWords(blueprint, withOwnColumns(blueprint, withOwnRow(blueprint, asked)));
  const item = {
    kind: "choose",
    key: `${diagnosticKey(asked)} ${line}`,
    line,
    place: placeOf(blueprint, asked, line),
    says: question,
    ask: askOnBoard(blueprint, asked),
    question,
  } as const;
  // The line of these questions only stores their answer.
  if (asked.rule === "ask-supporting-step") return { ...item, place: {}, line: undefined };
  return asked.rule === "ask-stand-in" ? { ...item, place: {} } : item;
}

/** Whether an answer can change what the steps mean, and so whether any failure is real. */
export function isAboutMeaning({ kind, says }: OpenItem): boolean {
  return ORDER.indexOf(kind) < ORDER.indexOf("choose") || MEANINGS.has(says.rule);
}

function isProposal({ kind, rule }: OpenQuestion): boolean {
  return kind === "proposal" && rule !== "confirm-kind";
}
