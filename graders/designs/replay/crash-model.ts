import type { Blueprint } from "../calculate/blueprint.ts";
import { finishingPolicy } from "../calculate/required-steps.ts";
import { stopsThatLose } from "../calculate/stopped-retries.ts";
import { isAfterFailure, isAlternative } from "../design/branches.ts";
import { stepsToResume } from "../design/conflicts.ts";
import { ancestorsOf, chainOf, type Hop, rootOf } from "../design/design.ts";
import { repairs } from "../calculate/repair-steps.ts";
import type { Policy } from "../task/policy-attributes.ts";
import type { Requirement } from "./requirements.ts";
import { type Operation, type Program, programsOf } from "./programs.ts";

/** The part of a design that decides whether one required side effect happens. */
export interface CrashModel {
  readonly requirement: Requirement;
  readonly policy: Policy;
  /** The programs, with only the operations that matter to the side effect. */
  readonly programs: readonly Program[];
  /** The programs that lead to the required step. */
  readonly responsible: ReadonlySet<Program>;
  /** The reads by which repair jobs find unfinished work. */
  readonly repairReads: readonly Hop[];
  /** The writes at which a retry stops, if its first attempt has made them. */
  readonly stops: readonly Hop[];
}

export function crashModelOf(blueprint: Blueprint, requirement: Requirement): CrashModel {
  const { route, effect, ways, triggers } = requirement;
  const isTaken = (hop: Hop): boolean =>
    !isAfterFailure(hop, route.hops) && !chainOf(hop).some((it) => isAlternative(it, effect));
  const all = programsOf(
    { ...route, hops: route.hops.filter(isTaken) },
    effect,
    finishingPolicy(blueprint, route, effect),
  );
  const stops = stopsThatLose(blueprint, route, effect);
  const repairReads = repairReadsFor(blueprint, requirement, stops);
  // A job that polls for the required row does nothing while that row is missing.
  const awaitsEffect = (hop: Hop): boolean => hop.outboxOf !== undefined && hop.parent === effect;
  const isPolled = (hop: Hop): boolean =>
    hop.verb === "write" &&
    !awaitsEffect(hop) &&
    repairReads.some((read) => placeOf(read) === placeOf(hop));
  // Skip a trigger that follows from another trigger, since the step is already required by then.
  const firsts = triggers.filter((hop) => !ancestorsOf(hop).some((it) => triggers.includes(it)));
  const watched = [...ways, ...firsts, ...stops, ...route.hops.filter(isPolled)];
  const involved = leadingTo(all, watched);
  const programs: Program[] = [];
  for (const program of all.filter((it) => involved.has(it))) {
    const matters = (operation: Operation, at: number): boolean =>
      operation.settles ||
      (at === 0 && (program.kind === "consumer" || program.kind === "handOff")) ||
      operation.hops.some((hop) => watched.includes(hop)) ||
      [...involved].some((other) => starts(operation, other));
    programs.push({ ...program, operations: program.operations.filter(matters) });
  }
  const policy = blueprint.design.policy?.values ?? {};
  const responsible = leadingTo(programs, ways);
  return { requirement, policy, programs, responsible, repairReads, stops };
}

export function starts({ kind, hops }: Operation, program: Program): boolean {
  const isHandOff = program.kind === "handOff";
  return (kind === "handOff") === isHandOff && hops.some((hop) => hop === program.starter);
}

/** Names what a hop reads or changes: a box's rows of one kind, or else the box's messages or calls. */
export function placeOf({ to, verb, name }: Hop): string {
  return JSON.stringify([to.name, verb === "read" || verb === "write" ? name : ""]);
}

/** The programs that take one of these steps, and those that start them. */
function leadingTo(programs: readonly Program[], steps: readonly Hop[]): Set<Program> {
  const found = new Set<Program>();
  for (const program of programs.toReversed()) {
    const leadsOn = (operation: Operation): boolean =>
      operation.hops.some((hop) => steps.includes(hop)) ||
      [...found].some((other) => starts(operation, other));
    if (program.operations.some(leadsOn)) found.add(program);
  }
  return found;
}

/** The reads of the jobs that can repair a lost step. */
function repairReadsFor(
  blueprint: Blueprint,
  { route, effect, triggers }: Requirement,
  stops: readonly Hop[],
): Hop[] {
  const lost = [effect, ...stops.flatMap((stop) => stepsToResume(effect, stop, route.hops))];
  const isRepair = (hop: Hop): boolean => lost.some((it) => repairs(blueprint, hop, it));
  const written = route.hops.filter(({ verb }) => verb === "write").map(placeOf);
  const repairReads: Hop[] = [];
  for (const job of blueprint.routes) {
    if (job.line === route.line || job.task?.isInternal === false) continue;
    const { hops } = blueprint.withReruns(job, route.request);
    for (const hop of hops.slice(0, hops.findLastIndex(isRepair) + 1)) {
      const isPoll = hop.verb === "read" && rootOf(hop).verb !== "deliver";
      // A read that names no status is taken for a repair only at the store where the request began.
      const mayRepair = hop.attributes.state !== undefined || hop.to === (triggers[0] ?? effect).to;
      if (isPoll && mayRepair && job.hops.includes(hop) && written.includes(placeOf(hop)))
        repairReads.push(hop);
    }
  }
  return repairReads;
}
