import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { isAlternative, isCompensation, isExpiry } from "../../model/branches.ts";
import {
  ancestorsOf,
  chainOf,
  consumerOf,
  type Step,
  isDurableWrite,
  isOneMessage,
  rootOf,
  stepNameOf,
  stepsBefore,
} from "../../model/design.ts";
import { columnsPickedApart } from "../../model/own-values.ts";
import { isKeyName } from "../../model/row-tests.ts";
import type { Message } from "../../text/message.ts";
import { ask } from "../ask.ts";
import { type Finding, gate } from "../check.ts";
import { defineMessage } from "../rule.ts";
import { type ReportedStep, reportedStep, stepPhrase } from "../steps/reported-step.ts";
import { crashHeadline } from "../headline.ts";
import { boxSubject } from "../../text/box-subject.ts";

export const UNFINISHED_JOB_MESSAGES = {
  "job-done-too-early": defineMessage({
    skill: "queues",
    word: (p: ReportedStep & { box: string; data: string; isLeftOut?: boolean }): Message => ({
      what: `If ${boxSubject(p.box, "the")} crashes right after it has marked a row of \`${p.data}\` as handled, nothing will ever ${stepPhrase(p)} for that row.`,
      why: "Its next run picks up only the rows that are still waiting.",
      hint: "Mark the row last, or in the same transaction as the rest of the work.",
      ...(p.isLeftOut && {
        what: `When ${boxSubject(p.box, "the")} finishes a row of \`${p.data}\`, nothing will ever ${stepPhrase(p)} for that row.`,
        why: "Your request makes both writes, but the job that takes over makes only the first.",
        hint: "Give the job the same transaction as the request.",
      }),
      lesson: "atomicity",
    }),
    headline: (p, step) =>
      crashHeadline(
        step,
        p.isLeftOut
          ? `${boxSubject(p.box)} finishes only part of the work.`
          : `After a crash in ${p.box}, the next run skips the row.`,
      ),
    examples: [{ box: "Reconciler", data: "bookings", step: "write seats" }],
  }),
};

/** Finds a polling job that marks a row as done before doing the work, which a crash then loses. */
export function unfinishedJob(blueprint: Blueprint, route: Route): Finding[] {
  const { steps } = route;
  for (const [at, mark] of steps.entries()) {
    const search = searchBefore(mark, route);
    if (search === undefined) continue;
    const later = steps.slice(at + 1).filter((step) => isSameRun(step, mark));
    const isClosed = mark.attributes.state === "done" || mark.isDelete === true;
    let isInTransaction = true;
    for (const step of isClosed ? later : unleasedWork(mark, later)) {
      const isWork =
        !isCompensation(step, steps) || (isExpiry(step, route) && isExpiry(mark, route));
      if (isOneMessage(step, mark) || !isWork) continue;
      const { commit } = steps.find((it) => isOneMessage(it, step))?.attributes ?? {};
      if (step.verb === "call" || commit === "separate") isInTransaction = false;
      const mayShare = isInTransaction && step.verb === "write" && step.to === mark.to;
      if (mayShare && commit === "together") continue;
      const isDone = steps
        .slice(0, at)
        .some((it) => stepNameOf(it) === stepNameOf(step) && it.to === step.to);
      if (isDone || !isRequiredEffect(blueprint, step, mark) || isRechecked(blueprint, step))
        continue;
      if (isLeftToJob(blueprint, route, mark, step)) continue;
      if (!isClosed) return [ask(mark, "state", "done pending failed")];
      if (mayShare) return [ask(step, "commit")];
      const params = { box: mark.from.name, data: mark.name, ...reportedStep(step) };
      return [gate({ rule: "job-done-too-early", params }, mark)];
    }
  }
  return [];
}

/**
 * The later steps that depend on a write which may be only a lease. There are none if the job writes that row again.
 * If it writes another row of the table, its next read starts on other work.
 */
function unleasedWork(mark: Step, later: readonly Step[]): readonly Step[] {
  const writes = later.filter((it) => stepNameOf(it) === stepNameOf(mark));
  if (writes.some((it) => !columnsPickedApart(it, mark).some(isKeyName))) return [];
  const nextRead = later.findIndex(({ verb }) => verb === "read");
  return writes.length === 0 || nextRead === -1 ? later : later.slice(0, nextRead);
}

/** The read by which a polling job found its row, if the write `mark` may hide that row from the next poll. */
function searchBefore(mark: Step, route: Route): Step | undefined {
  const { task, steps } = route;
  if (mark.verb !== "write" || !isDurableWrite(mark)) return undefined;
  if (mark.branch === "rare" && !isExpiry(mark, route)) return undefined;
  const search = stepsBefore(mark, steps).findLast(
    (it) => stepNameOf(it) === `read ${mark.name}` && it.to === mark.to && isSameRun(mark, it),
  );
  if (search === undefined || search.attributes.state === "gaps") return undefined;
  const { state } = mark.attributes;
  if (state === "pending" || state === "failed") return undefined;
  if (mark.name.includes("outbox")) return search;
  if (task?.isInternal === false || mark.isDelete === true) return undefined;
  const mayClose = task === undefined && search.attributes.state === "pending";
  return state === "done" || mayClose ? search : undefined;
}

/** Whether the box that ran `first` also runs `next` for the same row, with no queue or relay in between. */
export function isSameRun(next: Step, first: Step): boolean {
  const chain = chainOf(next);
  return (
    chain.some(({ from }) => from === first.from) &&
    next.outboxOf !== next.from &&
    consumerOf(next) === consumerOf(first) &&
    rootOf(next).everySeconds === rootOf(first).everySeconds &&
    !isAlternative(next, first)
  );
}

/** Whether the requests that write the marked row depend on this step. */
function isRequiredEffect(blueprint: Blueprint, step: Step, mark: Step): boolean {
  if (step.isDelete === true || stepNameOf(step) === stepNameOf(mark)) return false;
  return blueprint.routes.some(({ task, way, steps }) => {
    if (task === undefined || !steps.some((it) => stepNameOf(it) === stepNameOf(mark)))
      return false;
    const isNeeded = (it: Step): boolean =>
      task.mustFollow.includes(stepNameOf(it)) ||
      (stepNameOf(it) in way &&
        task.mayLose?.includes(stepNameOf(it)) !== true &&
        (it.verb === "call" || (isDurableWrite(it) && blueprint.data(it.name).loss === "never")));
    if (step.verb !== "send") return isNeeded(step);
    return steps.some((it) => isNeeded(it) && ancestorsOf(it).some(({ from }) => from === step.to));
  });
}

/** Whether the mark commits together with a pending row, from which a polling job repeats this step. */
function isLeftToJob({ routes }: Blueprint, own: Route, mark: Step, step: Step): boolean {
  const pending = own.steps.filter(
    (it) => it.verb === "write" && it.attributes.state === "pending" && isOneMessage(it, mark),
  );
  const findsRow = (it: Step): boolean =>
    it.verb === "read" &&
    it.attributes.state === "pending" &&
    pending.some(({ name, to }) => it.name === name && it.to === to);
  return routes.some(
    ({ task, steps }) =>
      task === undefined &&
      steps.some(
        (it) =>
          stepNameOf(it) === stepNameOf(step) &&
          it.to === step.to &&
          rootOf(it).everySeconds !== undefined &&
          stepsBefore(it, steps).some(findsRow),
      ),
  );
}

/** Whether a job checks all rows regardless of status (`state=gaps`), and performs this step where it is missing. */
export function isRechecked({ routes }: Blueprint, step: Step): boolean {
  return routes.some(
    ({ steps }) =>
      steps.some(({ attributes }) => attributes.state === "gaps") &&
      steps.some((it) => stepNameOf(it) === stepNameOf(step) && it.to === step.to),
  );
}
