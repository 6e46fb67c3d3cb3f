import { chainOf, type Step, stepNameOf } from "../../model/design.ts";
import type { ListingNode } from "../../model/listing.ts";
import { failuresOf } from "../../advice/agenda/failures.ts";
import { TECHNIQUES } from "../../judge/challenges/technique-table.ts";
import { techniquesIn } from "../../judge/challenges/techniques-in.ts";
import { challengesOf } from "../../problem/default-challenges.ts";
import type { JudgedSheet } from "../judge-sheet.ts";
import { latenciesIn } from "../latencies.ts";
import { fixId } from "../section-id.ts";
import type { FixScene, StageScene } from "../play-script.ts";
import { faultsOf, isLaterOrFormal } from "./faults.ts";
import type { Criteria, Debrief, FixSummary, KnownFixes, TechniqueText } from "./level.ts";
import { attributesIn } from "./shape.ts";

/** Minimum ratio of two latencies worth showing. */
const NOTABLE_RATIO = 1.1;
const MAX_LISTED = 2;

/** The checks of a stage about load or cost. */
const LOAD_CHECKS = new Set(["peak", "hotKey", "latency", "shardKeys", "coldCache", "cost"]);
/** The techniques that reduce a component's load: by the topics that they prevent, and (next line) by name. */
const LOAD_TOPICS = ["hotKey", "load", "list-never-written", "files-in-database", "needless-wait"];
const LOAD_TECHNIQUES = ["in-memory store", "sharding"];
/** Techniques that a design can gain as a side effect, so a challenge's listing does not make them a remedy. */
const INCIDENTAL = ["replication", "sharding", "timeout", "object storage"];
/** Techniques that belong to a store rather than a step. They count as new only if the store did not have them. */
const STORE_TECHNIQUES = ["replication", "sharding", "object storage"];
/** Techniques that do not count at a newly added store, because kata chooses that store's size. */
const SIZING_TECHNIQUES = ["replication", "sharding"];

/** Summarizes a stage's starting design and its working fixes, for comparison with a learner's fix. */
export function knownFixes(stage: StageScene, working: readonly FixScene[]): KnownFixes {
  const { judged, kept } = stage;
  const [parts, attributes] = [partsOf(judged), attributesIn(judged)];
  const listed = working.map((fix): FixSummary => ({
    id: fixId(fix.section),
    parts: partsOf(fix.judged),
    attributes: attributesIn(fix.judged).filter((it) => !attributes.includes(it)),
  }));
  const search = {
    startTechniques: techniquesIn(judged.calculation).map((it) => useOf(judged, it)),
    startBoxes: judged.calculation.blueprint.design.boxes.map(({ name }) => name),
    remedies: remediesFor(stage),
  };
  return {
    ...search,
    // Skip fixes that change only a table or a size, which cannot be recognized by their steps.
    listed: listed.filter((it) => it.attributes.length > 0 || it.parts.join() !== parts.join()),
    ours: {
      id: fixId(kept.section),
      technique: addedTechnique(kept.judged, search),
      providerActions: providerActionsOf(kept.judged),
      latencies: latenciesIn(kept.judged),
      faults: faultsOf(kept.judged).map(({ key }) => key),
    },
  };
}

/** Compares a design that solves a level with the listed fixes. */
export function debriefOf(known: KnownFixes, criteria: Criteria, design: JudgedSheet): Debrief {
  const { ours } = known;
  const technique = addedTechnique(design, known);
  return {
    technique,
    ourTechnique: ours.technique,
    isSameTechnique:
      technique !== undefined &&
      technique.name === ours.technique?.name &&
      providerActionsOf(design).join() === ours.providerActions.join(),
    sameAs: sameFix(known.listed, design)?.id,
    avoided: avoidedFaults(known, criteria, design),
    latencies: latenciesIn(design).flatMap(({ request, ms, isOverloaded }) => {
      const our = ours.latencies.find((it) => it.request === request);
      if (our === undefined || isOverloaded || our.isOverloaded) return [];
      const isNotable = Math.max(ms, our.ms) >= NOTABLE_RATIO * Math.min(ms, our.ms) + 1;
      const label = design.subject.task.requests[request]?.label ?? request;
      return isNotable ? { label, ms, ourMs: our.ms } : [];
    }),
  };
}

/** The different actions that a design's requests ask of providers, sorted. */
function providerActionsOf({ calculation }: JudgedSheet): string[] {
  const actionsIn = (node: ListingNode): string[] => {
    if (node.kind === "provider") return [node.action];
    return node.kind === "block" ? node.branches.flatMap((it) => it.nodes.flatMap(actionsIn)) : [];
  };
  const { listings = [] } = calculation.blueprint.design.program ?? {};
  const nodes = listings.flatMap((it) => (it.request === undefined ? [] : it.nodes));
  return [...new Set(nodes.flatMap(actionsIn))].toSorted();
}

/** The one listed fix whose steps and attributes a design has. */
function sameFix(listed: readonly FixSummary[], design: JudgedSheet): FixSummary | undefined {
  const [parts, attributes] = [partsOf(design).join(), attributesIn(design)];
  const [best, next] = listed
    .filter((it) => it.parts.join() === parts)
    .filter((it) => it.attributes.every((own) => attributes.includes(own)))
    .toSorted((a, b) => b.attributes.length - a.attributes.length);
  return best?.attributes.length === next?.attributes.length ? undefined : best;
}

/** Describes the failures of the learner's design that the level tolerates, but that the kept fix avoids. */
function avoidedFaults({ ours }: KnownFixes, criteria: Criteria, design: JudgedSheet): string[] {
  const { subject, calculation } = design;
  const own = faultsOf(design)
    .filter((it) => !ours.faults.includes(it.key) && !isLaterOrFormal(it, criteria))
    .filter(({ finding, worst }) => !finding.isQuestion && worst.part === undefined)
    .map(({ worst }) => worst)
    .filter(({ check }) => check !== "cost");
  return failuresOf(subject.system.design ?? subject.task, calculation.blueprint, own)
    .slice(0, MAX_LISTED)
    .map(({ headline, sentence }) => `${headline}. ${sentence}`);
}

/** The names of the techniques that can solve a stage's problem, the most direct first. */
function remediesFor({ findings, judged }: StageScene): string[] {
  const isAboutLoad = findings.every(({ check }) => LOAD_CHECKS.has(check));
  const topics: string[] = findings.flatMap(({ rule, topic = rule }) => [rule, topic]);
  if (isAboutLoad) topics.push(...LOAD_TOPICS);
  const ofChallenges = challengesOf(judged.subject.task)
    .filter(({ id }) => findings.some(({ challenge }) => challenge === id))
    .flatMap(({ techniques }) => techniques);
  const direct = TECHNIQUES.filter(({ prevents }) => prevents.some((it) => topics.includes(it)));
  const listed = TECHNIQUES.filter(
    ({ name, terms }) =>
      !INCIDENTAL.includes(name) && terms.some((it) => ofChallenges.includes(it)),
  );
  const names = new Set([
    ...direct.map(({ name }) => name),
    ...(isAboutLoad ? LOAD_TECHNIQUES : []),
    ...listed.map(({ name }) => name),
  ]);
  // Rank "message queue" last, since many more specific techniques include a queue.
  return names.delete("message queue") ? [...names, "message queue"] : [...names];
}

function addedTechnique(
  design: JudgedSheet,
  { startTechniques, startBoxes, remedies }: Omit<KnownFixes, "listed" | "ours">,
): TechniqueText | undefined {
  const [first] = techniquesIn(design.calculation)
    .filter((it) => !startTechniques.includes(useOf(design, it)))
    .filter(
      ({ name, step }) => !SIZING_TECHNIQUES.includes(name) || startBoxes.includes(step.to.name),
    )
    .filter(({ name }) => remedies.includes(name))
    .toSorted((a, b) => remedies.indexOf(a.name) - remedies.indexOf(b.name));
  return first && { name: first.name, meaning: first.meaning, tradeOff: first.tradeOff };
}

/** A key for a use of a technique: its name, and its store, or its step with that step's condition. */
function useOf(design: JudgedSheet, { name, step }: { name: string; step: Step }): string {
  if (STORE_TECHNIQUES.includes(name)) return `${name} ${step.to.name}`;
  const { where, if: test } = design.subject.task.scenarioSetup ? step.attributes : {};
  return [name, operationOf(design, step), where, test].filter(Boolean).join(" ");
}

/** A design's steps and partition keys, without the names that its author has chosen. */
function partsOf(design: JudgedSheet): string[] {
  const { routes, design: drawn } = design.calculation.blueprint;
  const stepNames = routes.flatMap(({ request = "job", steps }) =>
    steps.map((step) => {
      const timing =
        chainOf(step).find((it) => it.everySeconds !== undefined)?.everySeconds ?? step.branch;
      return `${request} ${operationOf(design, step)} ${step.from.capacity.role} ${step.to.kind} ${timing}`;
    }),
  );
  const keys = [...drawn.partitions].map(([{ kind }, { keys: own }]) => `${kind} ${own.join()}`);
  const regions = drawn.boxes.flatMap(({ kind, regions: count = 1 }) =>
    count > 1 ? `${kind} ${count}` : [],
  );
  return [...stepNames, ...keys.toSorted(), ...regions.toSorted()];
}

function operationOf({ calculation: { blueprint } }: JudgedSheet, step: Step): string {
  const verb = step.isDelete === true ? "delete" : step.verb;
  const isOwnData = ["read", "write"].includes(step.verb) && !blueprint.data(step.name).isListed;
  return isOwnData ? verb : stepNameOf(step).replace(step.verb, verb);
}
