import type { Choice } from "../../designs/model/choice.ts";
import { type Step, isAwaited, stepNameOf } from "../../designs/model/design.ts";
import { type OpenQuestion, withEdits } from "../../designs/model/open-question.ts";
import { withAttribute } from "../../designs/syntax/drawing/step-label.ts";
import { addBox } from "../edit/edit-boxes.ts";
import { appendToSection, editAsLf, lineAt } from "../../designs/syntax/board/edit-lines.ts";
import { withoutStaleAnswers } from "../../designs/syntax/board/edit-tables.ts";
import { readSheet } from "../../designs/syntax/board/read-board.ts";
import { columnsOf } from "../line/own-names.ts";
import type { ReportedFinding } from "../../designs/advice/findings.ts";
import {
  countOnTrust,
  fixGate,
  flawOf,
  type Goal,
  growthOf,
  type Outcome,
} from "../../designs/advice/fix-gate.ts";
import { borrowedSteps } from "../../designs/advice/notation/borrowed-steps.ts";
import { rewritesFor } from "../../designs/advice/notation/find-notation.ts";
import {
  type Failure,
  NEW_JOB,
  type Rewrite,
  sourceOf,
} from "../../designs/advice/notation/rewrite.ts";
import { patternRewrites, SAFE_VALUES } from "../../designs/advice/notation/step-rewrites.ts";
import { calculateSheet } from "../../designs/judge/verdict/calculate-sheet.ts";
import { calculateOurs } from "../../designs/judge/verdict/our-design.ts";
import type { Subject } from "../../designs/judge/verdict/subject.ts";
import { isAboutMeaning, type OpenItem } from "../../designs/advice/agenda/open-items.ts";
import { testedChallenge } from "../../designs/advice/agenda/open-points.ts";
import { blueprintFor } from "../../designs/judge/verdict/blueprint-for.ts";
import type { Technique } from "../../designs/judge/challenges/technique-table.ts";
import { attributeValue } from "../../designs/problem/attributes.ts";
import { techniqueOfChange } from "./technique-of.ts";
import { failsTest } from "./fails-test.ts";
import { borrowedParts } from "./borrow-parts.ts";
import {
  borrowedRoutes,
  movedData,
  partitioned,
  trimmed,
  withJob,
  withRoutes,
} from "./borrow-routes.ts";

/** A change to the user's own design that settles an item. */
export interface SuggestedChange {
  readonly changedSheet: string;
  /** The answer that makes the change, if the item is a question. */
  readonly choice?: Choice;
  /** What a larger change copies from the reference design. */
  readonly borrows?: "store" | "steps";
  readonly technique?: Technique | undefined;
}

interface Candidate extends SuggestedChange {
  /** Returns the worksheet with the smallest part of the change that still works. */
  readonly trim?: (works: (sheet: string) => boolean) => string;
}

/** Maximum number of answers to try, and separately of rewrites. Each try needs a full grading run. */
const MAX_TRIES = 10;
/** Answers that assert something kata cannot verify. They are suggested only if the reference design gives them. */
const CLAIMS = /^(?:key=(?:same|query)|guard=(?:owner|unique)|id=natural|shard=same|\w+=other)$/;

/** Grades changes from the smallest to the largest, and returns the first that settles the item. */
export function suggestChange(
  subject: Subject,
  sheet: string,
  item: OpenItem,
): SuggestedChange | undefined {
  const text = sheet.replaceAll("\r\n", "\n");
  const passesGate = fixGate(subject, readSheet(text).worksheet);
  const tried = new Set([text]);
  for (const { trim, ...change } of changesFor(subject, text, item)) {
    let changedSheet = withoutStaleAnswers(text, change.changedSheet);
    if (tried.has(changedSheet)) continue;
    tried.add(changedSheet);
    if (failsTest(subject, changedSheet, item.findings[0]?.check)) continue;
    const goal = goalOf(subject, item, change);
    const whole = passesGate(readSheet(changedSheet).worksheet, goal);
    if (whole === undefined) continue;
    if (trim) {
      const isReached = (before: Outcome, after: Outcome): boolean =>
        goal.isReached(before, after) && !addsFlaw(after, [before, whole]);
      const works = (smaller: string, isDraft = true): boolean =>
        passesGate(readSheet(smaller).worksheet, { ...goal, isReached, isDraft }) !== undefined;
      const least = withoutStaleAnswers(text, trim(works));
      if (least !== changedSheet && works(least, false)) changedSheet = least;
    }
    const technique = techniqueOfChange(
      calculateSheet(subject, readSheet(text).worksheet),
      calculateSheet(subject, readSheet(changedSheet).worksheet),
      item.failure?.finding.rule === "step-missing" ? item.failure.finding : item.findings[0],
    );
    return { ...change, technique, changedSheet: editAsLf(sheet, () => changedSheet) };
  }
  return undefined;
}

function* changesFor(subject: Subject, text: string, item: OpenItem): Generator<Candidate> {
  // Suggest nothing for questions about what the user's names mean, since only the user knows.
  if (item.kind !== "trace" && isAboutMeaning(item)) return;
  const sheet = readSheet(text).worksheet;
  const { blueprint } = calculateSheet(subject, sheet);
  const finding = findingOf(item);
  const ours = calculateOurs(subject).blueprint;
  const failure = finding && { subject, sheet, blueprint, ours, finding, source: sourceOf(sheet) };
  if (failure !== undefined) {
    yield* answersTo(failure, text, item);
    yield* rewrittenSteps(failure, text, item);
  }
  if (item.kind !== "trace")
    for (const changedSheet of borrowedParts(subject, blueprint, text, item))
      yield { changedSheet };
  if (failure !== undefined) yield* borrowedFromOurs(failure, text, item);
}

/** Whether an item is about a line that the user must write or clarify, which no other steps or stores can settle. */
function needsWriting(item: OpenItem): boolean {
  return item.kind === "write" || (item.kind === "choose" && item.answerBy === "reading");
}

/** The changes that only answer the item's question, with a partition key, a phrase or a setting. */
function* answersTo(failure: Failure, text: string, item: OpenItem): Generator<Candidate> {
  if (item.kind === "partitionKey" || item.says.rule === "ask-partition-keys")
    for (const changedSheet of partitioned(failure, text, item.place.box ?? ""))
      yield { changedSheet };
  if (item.kind !== "choose" || (item.answerBy !== "phrase" && item.answerBy !== "setting")) return;
  for (const choice of usualFirst(failure, item.question).slice(0, MAX_TRIES)) {
    const changedSheet = withEdits(text, choice.edits);
    if (choice.answer === "guard=state")
      yield { choice, changedSheet: withStatus(failure, changedSheet, item) };
    yield { choice, changedSheet };
  }
}

/** The changes that add or rewrite a few steps. */
function* rewrittenSteps(failure: Failure, text: string, item: OpenItem): Generator<Candidate> {
  const rewrites = rewritesOf(failure, item);
  // Try a cache before another partition key, since other reads may not have the new key's value.
  for (const read of overloadedHotReads(failure))
    for (const rewrite of patternRewrites(failure, read))
      yield { changedSheet: withKinds(withRewrite(text, rewrite)) };
  let triesLeft = MAX_TRIES;
  for (const rewrite of rewrites) {
    if (triesLeft-- === 0) break;
    yield { changedSheet: withKinds(withRewrite(text, rewrite)) };
  }
}

function rewritesOf(failure: Failure, item: OpenItem): Iterable<Rewrite> {
  if (item.kind === "trace") return borrowedSteps(failure, item.step);
  if (failure.finding.rule === "step-missing") return borrowedSteps(failure);
  return needsWriting(item) ? [] : rewritesFor(failure);
}

/** If a hot key overloads one machine, the reads of that key from that box. */
function overloadedHotReads({ subject, blueprint, finding }: Failure): Step[] {
  if (finding.rule !== "hot-key-on-one-machine") return [];
  const hotSteps = subject.task.hotKeys.map(({ step }) => step);
  return blueprint.steps.filter(
    (step) =>
      step.verb === "read" &&
      step.to.name === finding.params.box &&
      hotSteps.includes(stepNameOf(step)),
  );
}

/** The largest changes, which are tried last: a store, and then whole requests, from the reference answer. */
function* borrowedFromOurs(failure: Failure, text: string, item: OpenItem): Generator<Candidate> {
  if (!needsWriting(item))
    for (const changedSheet of movedData(failure, text)) yield { changedSheet, borrows: "store" };
  for (const whole of borrowedRoutes(failure, text)) {
    const write = (borrowed = whole): string => withRoutes(failure, text, borrowed);
    yield {
      changedSheet: write(),
      borrows: "steps",
      trim: (works) => write(trimmed(failure, whole, (it) => works(write(it)))),
    };
  }
}

function addsFlaw(outcome: Outcome, others: Outcome[]): boolean {
  const known = others.flatMap((it) => it.findings.map(flawOf));
  if (others.every((it) => countOnTrust(outcome) > countOnTrust(it))) return true;
  if (!outcome.isComputed && others.some((it) => it.isComputed)) return true;
  return outcome.findings.some((it) => it.isGate && !known.includes(flawOf(it)));
}

/** The finding to look for fixes for. Creates one for a `trace` item, whose missing step may have no finding. */
function findingOf(item: OpenItem): ReportedFinding | undefined {
  const { says, line, failure, findings } = item;
  if (item.kind === "trace")
    return { ...says, line, check: `request.${item.request}`, label: "", isGate: true };
  return failure ? { ...failure.finding, challenge: findings[0]?.challenge ?? "" } : findings[0];
}

/**
 * The `Goal` for a suggested change: it must resolve the item. It may raise new questions, but only a change copied
 * from the reference design may raise one about a partition key.
 */
function goalOf(subject: Subject, item: OpenItem, { borrows }: SuggestedChange): Goal {
  const isReached = (before: Outcome, after: Outcome): boolean => {
    if (!borrows && growthOf(before, after, ({ rule }) => rule === "confirm-shard-key") > 0)
      return false;
    // A change to a test must pass it. One that only leaves it open, as with a column that the table lacks, is no help.
    const { check = "" } = item.findings[0] ?? {};
    if (testedChallenge(check) !== undefined) return !after.missedGates.includes(check);
    if (item.kind !== "trace") {
      const flaws = item.findings.map(flawOf);
      return flaws.length === 0 || growthOf(before, after, (it) => flaws.includes(flawOf(it))) < 0;
    }
    const stepsIn = ({ sheet }: Outcome): readonly Step[] =>
      blueprintFor(subject, sheet).route(item.request)?.steps ?? [];
    const steps = stepsIn(after);
    const isDrawn = item.isBegun && steps.some((step) => stepNameOf(step) === item.step);
    const works = !after.missedGates.includes(`request.${item.request}`);
    return isDrawn || (works && steps.length !== stepsIn(before).length);
  };
  // Allow copied steps one unverified statement, as a pass does, rather than replace more of the user's design.
  return { check: findingOf(item)?.check, maxOnTrust: borrows === "steps" ? 1 : 0, isReached };
}

/** Sorts the answers: those of the reference design at the same step, then the usual fixes, then the rest. */
function usualFirst({ blueprint, ours }: Failure, question: OpenQuestion): Choice[] {
  const stepNames = blueprint.steps
    .filter(({ line }) => question.lines.includes(line))
    .map(stepNameOf);
  // Whether this is the first keyed write of a client's request. `key=row` does not help there, since a stored ID is
  // the same on a retry only if an earlier step has recognized that retry.
  const needsClientKey = blueprint.routes.some(({ steps }) => {
    const first = steps.find(
      (it) => question.lines.includes(it.line) || (it.stated ?? it.attributes)["key"],
    );
    return (
      steps[0]?.from.kind === "client" &&
      first?.verb === "write" &&
      isAwaited(first) &&
      question.lines.includes(first.line)
    );
  });
  const rank = ({ answer }: Choice): number => {
    if (answer === "key=row" && needsClientKey) return 2;
    const [name = "", value = ""] = answer.split("=");
    if (
      ours.steps.some(
        (it) => stepNames.includes(stepNameOf(it)) && attributeValue(it.attributes, name) === value,
      )
    )
      return 0;
    return SAFE_VALUES[name]?.includes(value) === true ? 1 : 2;
  };
  const isClaim = (it: Choice): boolean => rank(it) > 0 && CLAIMS.test(it.answer);
  return question.choices.filter((it) => !isClaim(it)).toSorted((a, b) => rank(a) - rank(b));
}

/** Names the column that a conditional write compares, if the user's table has a status or a version. */
function withStatus({ blueprint }: Failure, text: string, { line = 0 }: OpenItem): string {
  const write = blueprint.steps.find((it) => it.line === line && it.verb === "write");
  const column =
    write &&
    columnsOf(text, write.ownName ?? write.name).find((it) => /stat(?:us|e)|version/i.test(it));
  return column
    ? withEdits(text, [
        { line, text: withAttribute(lineAt(text, line), write.part, "column", column) },
      ])
    : text;
}

function withRewrite(text: string, { notation, replacesLines }: Rewrite): string {
  const edits = replacesLines.map((line, at) => ({
    line,
    text: at > 0 ? "" : notation.join("\n"),
  }));
  if (edits.length > 0) return withEdits(text, edits);
  if (notation[0] !== NEW_JOB) return appendToSection(text, "Boxes", notation);
  return withJob(text, notation.with(0, "sequenceDiagram").join("\n"));
}

/** Adds a table row for each component that a rewrite has introduced. */
function withKinds(text: string): string {
  const { boxes, table } = readSheet(text).board;
  const added = boxes.filter((box) => table.every(({ line }) => line !== box.line));
  return added.reduce((sheet, { name, kind }) => addBox(sheet, name, kind), text);
}
