import { failuresOf } from "../../advice/agenda/failures.ts";
import { diagramAt } from "../../syntax/board/read-board.ts";
import { modelAnswer } from "../../resolve/model-answer.ts";
import { draftSheet } from "../draft-sheet.ts";
import type { Draft } from "../draft.ts";
import { incidentsOf } from "../focus.ts";
import { monthlyDollars } from "../judge-sheet.ts";
import type { FixScene, Scene, StageScene } from "../play-script.ts";
import { valuesOf } from "../script.ts";
import { knownFixes } from "./debrief.ts";
import { type Fault, faultKey, faultsOf } from "./faults.ts";
import { levelVerdict } from "./judge-level.ts";
import { usualWords } from "./level-words.ts";
import type { Criteria, Level } from "./level.ts";
import { looseEndsOf } from "./loose-ends.ts";
import { refutationOf } from "./refutations.ts";
import { requirementsOf, meetsRequirement, isReductionOf, isSameShape, shapeOf } from "./shape.ts";
import { keylessLabels, splitSteps, splitTables } from "./withhold.ts";
import { withoutWholeTask } from "./without-whole-task.ts";

/**
 * A level's budget as a multiple of the kept fix's cost, and its minimum as a multiple of the costliest working fix.
 */
const BUDGET_RATIOS = { ours: 2, listed: 1.1 };
/** Rules that cover many unrelated faults. They are left out of `laterRules`, which would excuse all those faults. */
const BROAD_RULES = new Set(["known-flaw", "scenario-fails", "box-overloaded", "store-full"]);

/** Builds a level from a stage's already judged designs. If it cannot be a level, returns the reason for the author. */
export function buildLevel(stage: StageScene, stages: readonly StageScene[]): Level | string {
  const { section, judged, findings, kept } = stage;
  const computed = faultsOf(judged)
    .filter((fault) => !isOnlyStated(fault, stage))
    .map(({ key }) => key);
  if (valuesOf(section, "fails").length > 0 && !keysOf(stage).some((it) => computed.includes(it)))
    return "No rule finds its problem in the steps.";
  if (!isDrawable(kept, stage))
    return "Its kept fix changes an assumption or an answer, which the board cannot.";

  const { system, task } = judged.subject;
  const [failure] = failuresOf(system.design ?? task, judged.calculation.blueprint, findings);
  const [goal, hint] = usualWords(findings[0]?.check ?? "cost", failure?.headline ?? "");
  const hints = valuesOf(section, "hint");
  const criteria = criteriaOf(stage, stages);
  const byRules: Level = {
    sheet: levelSheet(stage, judged.draft),
    solvedSheet: levelSheet(stage, kept.judged.draft),
    hintedSheet: hintedSheetOf(stage),
    goal: valuesOf(section, "goal")[0] ?? goal,
    hints: hints.length > 0 ? hints : [`Look at ${culpritText(stage)}. ${hint}`],
    ourDollarsPerMonth: monthlyDollars(kept.judged),
    maxDollarsPerMonth: budgetOf(stage, criteria.checks),
    withheld: {
      api: modelAnswer(system).api,
      tables: splitTables(stage),
      steps: splitSteps(stage),
      keyless: keylessLabels(splitSteps(stage)),
    },
    criteria,
    known: knownFixes(stage, workingFixes(stage)),
  };
  const missed = wrongFixes(stage).filter((fix) => levelVerdict(byRules, fix.judged).isSolved);
  const others = [stage, ...workingFixes(stage)].map((it) => it.judged);
  const refuted = wrongFixes(stage)
    .filter((fix) => missed.includes(fix) || fix.findings.length === 0)
    .flatMap((fix) => refutationOf(fix, others, missed.includes(fix)));
  const level = { ...byRules, criteria: { ...criteria, refuted } };
  for (const scene of [stage, ...missed])
    if (levelVerdict(level, scene.judged).isSolved)
      return `The design of "${scene.section.title}" would solve it.`;
  for (const fix of workingFixes(stage)) {
    const unmet = levelVerdict(level, fix.judged).goals.find(({ isMet }) => !isMet);
    if (unmet) return `"${fix.section.title}" would not solve it: ${unmet.detail}`;
  }
  return level;
}

/** If a run fails the stage, the working fix that edits a single step. Our own fix may change more than the run needs. */
function hintedSheetOf(stage: StageScene): string | undefined {
  if (stage.findings.every(({ rule }) => rule !== "scenario-fails")) return undefined;
  const stepsOf = ({ judged }: Scene): string[] => [...judged.draft.diagrams.values()].flat();
  const start = stepsOf(stage);
  const fix = workingFixes(stage).find(
    (it) => stepsOf(it).filter((step) => !start.includes(step)).length === 1,
  );
  return fix && levelSheet(stage, fix.judged.draft);
}

/** The design of a stage or of one of its fixes, as the learner would have it on the board. */
export function levelSheet(stage: StageScene, draft: Draft): string {
  const { blank, subject, draft: start } = stage.judged;
  const tables = new Map(draft.tables);
  for (const { name, shown } of splitTables(stage)) {
    if (tables.get(name) !== start.tables.get(name)) continue;
    if (shown.length === 0) tables.delete(name);
    else tables.set(name, `${name}(${shown.join(", ")})`);
  }
  const shown = new Map(splitSteps(stage).map((it) => [it.written, it.shown]));
  const diagrams = new Map(draft.diagrams);
  for (const [name, stepNames] of diagrams)
    diagrams.set(
      name,
      stepNames.map((it) => shown.get(it) ?? it),
    );
  return withoutWholeTask(draftSheet(blank, { ...draft, tables, diagrams }, subject.task, ""));
}

/** The fixes that must solve the level. In a stage about cost, a fix must also lower the cost. */
export function workingFixes(stage: StageScene): FixScene[] {
  const isAboutBill = stage.findings.every(({ check }) => check === "cost");
  const savesNothing = ({ outcome, judged }: FixScene): boolean =>
    outcome === "dearer" &&
    BUDGET_RATIOS.listed * monthlyDollars(judged) >= monthlyDollars(stage.judged);
  return stage.fixes
    .filter((fix) => fix.outcome !== "fails" && isDrawable(fix, stage))
    .filter((fix) => !(isAboutBill && savesNothing(fix)))
    .filter((fix) => !onlyResizes(fix, stage) || teachesSizing(stage));
}

/** The message for a listed fix that works, but that the level does not accept. Undefined for any other fix. */
export function whyUnsolvedBy(fix: FixScene, stage: StageScene, level: Level): string | undefined {
  if (fix.outcome === "fails" || !isDrawable(fix, stage) || workingFixes(stage).includes(fix))
    return undefined;
  const { goals, dollarsPerMonth } = levelVerdict(level, fix.judged);
  const unmet = goals.find(({ isMet }) => !isMet);
  const isOverBudget = dollarsPerMonth > (level.maxDollarsPerMonth ?? Infinity);
  return unmet?.id === "cost" && isOverBudget
    ? `This fix misses the goal “${unmet.text}”.`
    : unmet?.detail;
}

export function teachesSizing(stage: StageScene): boolean {
  return onlyResizes(stage.kept, stage);
}

function onlyResizes(fix: Scene, stage: StageScene): boolean {
  return isSameShape(shapeOf(fix.judged), shapeOf(stage.judged));
}

/** The fixes that must not solve the level. A fix that is drawn exactly like a working one is wrong only in its text. */
export function wrongFixes(stage: StageScene): FixScene[] {
  const working = workingFixes(stage).map(({ judged }) => judged.sheet);
  return stage.fixes.filter(
    (fix) =>
      fix.outcome === "fails" && isDrawable(fix, stage) && !working.includes(fix.judged.sheet),
  );
}

function isDrawable({ overrides, judged }: Scene, stage: StageScene): boolean {
  const isTickKept = (id: string): boolean =>
    !valuesOf(stage.section, "fails").includes(`question.${id}`) ||
    judged.draft.answers.get(id) === stage.judged.draft.answers.get(id);
  return (
    Object.entries(overrides).every(([id, value]) => stage.overrides[id] === value) &&
    Object.keys(judged.subject.task.questions).every(isTickKept)
  );
}

/**
 * Whether a fault is only a stored wrong answer to a question that kata no longer asks. Such a fault cannot define a
 * level, since any edit of the step would drop that answer.
 */
function isOnlyStated({ worst }: Fault, { judged }: StageScene): boolean {
  const { followUpQuestions, logic } = judged.subject.task;
  const unasked = Object.keys(followUpQuestions).filter((id) => logic?.[id] === undefined);
  return worst.rule === "wrong-answer" && unasked.some((id) => worst.check === `question.${id}`);
}

function keysOf({ findings, judged }: Scene): string[] {
  return findings.map((it) => faultKey(it, judged));
}

function criteriaOf(stage: StageScene, stages: readonly StageScene[]): Criteria {
  const { section, judged, findings, fixes } = stage;
  const { steps } = judged.calculation.blueprint;
  const at = stages.indexOf(stage);
  const working = workingFixes(stage).map((fix) => fix.judged);
  const leftOpen = working.flatMap(faultsOf).map(({ key }) => key);
  const unverified = working
    .flatMap(({ verdict }) => verdict.challenges)
    .flatMap((it) => it.reasons);
  const later = stages.slice(at + 1).flatMap((it) => it.findings.map(({ rule }) => rule));
  const [problems, faults, start] = [keysOf(stage), faultsOf(judged), shapeOf(judged)];
  const own = faults.filter(({ key }) => problems.includes(key));
  return {
    checks: findings.map(({ check }) => check).filter((check) => check !== "cost"),
    challenges: own.flatMap(({ finding }) => finding.challenge ?? []),
    problems,
    traps: [...fixes, ...stages.slice(0, at)]
      .flatMap(keysOf)
      .filter((it) => !leftOpen.includes(it)),
    tolerated: [
      ...new Set([...leftOpen, ...faults.map((it) => it.key), ...unverified.map((it) => it.rule)]),
    ],
    laterRules: later.filter((rule) => !BROAD_RULES.has(rule)),
    refuted: [],
    excused: [...new Set([judged, ...working].flatMap(looseEndsOf).map(({ key }) => key))],
    duties: requirementsOf(judged).filter((requirement) =>
      working.every((it) => meetsRequirement(it, requirement)),
    ),
    newData: requirementsOf(stage.kept.judged)
      .filter(({ kind, name }) => kind === "write" && !steps.some((it) => it.name === name))
      .map(({ name }) => name),
    mustChange: valuesOf(section, "must-change").map((line) => {
      const [request = "", why = `Change the request \`${request}\` too.`] = line.split(/ *\| */);
      return { request, why };
    }),
    start,
    reductions: working.map(shapeOf).filter((it) => isReductionOf(start, it)),
    playsIncidents: incidentsOf(section).length > 0,
  };
}

/** The level's monthly budget, rounded up to two significant digits. Undefined unless it is about load or cost. */
function budgetOf(stage: StageScene, checks: readonly string[]): number | undefined {
  if (checks.length > 0 && !checks.includes("peak")) return undefined;
  const [before, ours] = [monthlyDollars(stage.judged), monthlyDollars(stage.kept.judged)];
  const listed = workingFixes(stage).map(({ judged }) => monthlyDollars(judged));
  const fair = Math.min(
    BUDGET_RATIOS.ours * ours,
    checks.length > 0 ? Infinity : (before + ours) / 2,
  );
  const budget = Math.max(fair, BUDGET_RATIOS.listed * Math.max(...listed), 1);
  const unit = 10 ** (Math.floor(Math.log10(budget)) - 1);
  return Math.ceil(budget / unit) * unit;
}

function culpritText({ culprit, judged: { board, subject } }: StageScene): string {
  if (culprit.kind === "box") return culprit.boxes.join(" and ");
  const { name = "", steps = [] } = diagramAt(board, culprit.lines[0] ?? 0) ?? {};
  const step = steps.find(({ line }) => line === culprit.lines[0]);
  return `what ${step?.from} does in “${subject.task.requests[name]?.label ?? name}”`;
}
