import type { Plan } from "../calculate/plan.ts";
import type { DesignNote, Hop } from "../graph/design.ts";
import type { OpenQuestion } from "../graph/open-question.ts";
import { holdsUp } from "../grading/grade-design.ts";
import type { Part } from "../grading/mark.ts";
import type { WorksheetReport } from "../grading/worksheet-report.ts";
import type { Finding } from "./findings.ts";
import { needsOf, undrawnSteps } from "./request-needs.ts";
import { normalizeName } from "../data-model/match-entities.ts";

export type Move =
  | { readonly kind: "correct"; readonly problem: DesignNote }
  | { readonly kind: "addBoxes" }
  | { readonly kind: "draw"; readonly request: string; readonly steps: readonly string[] }
  | { readonly kind: "answer"; readonly question: OpenQuestion }
  /** A question is about a table or an operation that is not written yet. */
  | { readonly kind: "write"; readonly part: "dataModel" | "api"; readonly name: string }
  | { readonly kind: "settle"; readonly finding: Finding }
  /** With these two, the design holds up. */
  | { readonly kind: "fillIn"; readonly parts: readonly Part[] }
  | { readonly kind: "done" };

/**
 * The one thing to do next on the way to a pass.
 * @param current the request in hand, which is finished before any other
 */
export function nextMove(
  report: WorksheetReport,
  plan: Plan,
  findings: readonly Finding[],
  current?: string,
): Move {
  const { design, reached, emptyParts, threshold } = report;
  if (design === null || reached) return { kind: "done" };
  const [[problem], [question]] = [design.problems, design.questions];
  if (problem !== undefined) return { kind: "correct", problem };
  if (question?.kind === "proposal") return { kind: "answer", question };
  if (design.boxes.every(({ kind }) => kind === "client")) return { kind: "addBoxes" };
  if (holdsUp(design, threshold) && emptyParts.length > 0)
    return { kind: "fillIn", parts: emptyParts };
  const unfinished = design.isComputed ? undefined : unfinishedRequest(plan, findings, current);
  if (unfinished !== undefined) return unfinished;
  const failure = findings.find(({ isGate, isQuestion = false }) => isGate && !isQuestion);
  if (failure === undefined && question !== undefined)
    return unwrittenPart(plan, question) ?? { kind: "answer", question };
  const [finding] = findings;
  return finding === undefined
    ? { kind: "fillIn", parts: ["estimates", "dataModel", "api"] }
    : { kind: "settle", finding };
}

function unwrittenPart(plan: Plan, { choices, lines }: OpenQuestion): Move | undefined {
  const isAsked = ({ line, verb }: Hop): boolean => line === lines[0] && verb === "write";
  const route = plan.routes.find(({ hops }) => hops.some(isAsked));
  const { name } = route?.hops.find(isAsked) ?? {};
  const answers = choices.map(({ answer }) => answer);
  if (name === undefined) return undefined;
  if (answers[0] === "param=none")
    return { kind: "write", part: "api", name: route?.task?.label ?? name };
  const { entity } = plan.data(name);
  const columns = plan.design.keys.tables.get(entity ?? normalizeName(name)) ?? [];
  return answers.includes("column=none") && !columns.some(({ isUnique }) => isUnique)
    ? { kind: "write", part: "dataModel", name: entity ?? name }
    : undefined;
}

function unfinishedRequest(
  plan: Plan,
  findings: readonly Finding[],
  current: string | undefined,
): Move | undefined {
  return Object.keys(plan.task.requests)
    .filter((id) => !plan.sketched.includes(id))
    .toSorted((a, b) => Number(b === current) - Number(a === current))
    .flatMap((request): Move | [] => {
      const finding = findings.find(
        ({ check, isGate, line }) =>
          isGate &&
          (check === `request.${request}` ||
            (check === "crash" && plan.route(request)?.hops.some((hop) => hop.line === line))),
      );
      if (finding !== undefined) return missingSupply(plan, finding) ?? { kind: "settle", finding };
      const steps = undrawnSteps(needsOf(plan.task, request, plan));
      return steps.length > 0 || plan.route(request)?.hops.length === 0
        ? { kind: "draw", request, steps }
        : [];
    })[0];
}

/** A read of data that nobody writes is cured in the request that should write it. */
function missingSupply(plan: Plan, { line }: Finding): Move | undefined {
  const read = plan.routes
    .flatMap(({ hops }) => hops)
    .find((it) => it.line === line && it.verb === "read");
  const [request] = plan.data(read?.name ?? "").writtenBy;
  if (request === undefined) return undefined;
  const supply = needsOf(plan.task, request, plan).supplies.find(
    ({ step }) => step === `write ${read?.name}`,
  );
  return supply?.isDrawn === false ? { kind: "draw", request, steps: [supply.step] } : undefined;
}
