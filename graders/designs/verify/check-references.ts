import type { Place } from "../definition/definition-text.ts";
import type { System } from "../definition/system.ts";
import { SLOT_IDS } from "../document/slots.ts";
import type { Problem } from "./problem.ts";

/** Every reference must resolve, and every functional requirement must have an operation. */
export function checkReferences(system: System): Problem[] {
  return [
    ...checkIds(system),
    ...checkNames(system),
    ...checkServed(system),
    ...checkMinutes(system),
  ];
}

/** Only for the current version: an earlier one may lack a lead estimate. */
export function checkLead({ design, estimates }: System): Problem[] {
  const asked = Object.keys(estimates).filter((id) => estimates[id]?.asked);
  return missing(["design", "leadEstimates"], "asked estimate", design?.leadEstimates ?? [], asked);
}

const LISTS = [
  "requirements",
  "entities",
  "operations",
  "components",
  "flows",
  "decisions",
  "bottlenecks",
  "rubric",
  "sections",
] as const;

function checkIds(system: System): Problem[] {
  const lists = [
    ...LISTS.map((list) => ({ list, ids: system[list].map(({ id }) => id) })),
    { list: "katas", ids: system.katas.map(({ slug }) => slug) },
  ];
  const problem = (place: Place, message: string): Problem => ({
    check: "ids",
    place,
    message,
    fix: "Rename one of them.",
  });
  return [
    ...lists.flatMap(({ list, ids }) =>
      ids.flatMap((id, at) =>
        ids.indexOf(id) === at ? [] : [problem([list, at], `"${id}" appears twice in ${list}.`)],
      ),
    ),
    ...Object.keys(system.estimates)
      .filter((id) => Object.hasOwn(system.assumptions, id))
      .map((id) => problem(["estimates", id], `"${id}" is an assumption and an estimate.`)),
  ];
}

function checkNames(system: System): Problem[] {
  const assumptions = Object.keys(system.assumptions);
  const estimates = Object.keys(system.estimates);
  const components = system.components.map(({ id }) => id);
  const requirements = system.requirements.map(({ id }) => id);
  const rows = [...estimates, ...SLOT_IDS, ...assumptions];
  return [
    ...system.operations.flatMap(({ id, requirement }) =>
      missing(["operations", id], "requirement", [requirement], requirements),
    ),
    ...system.edges.flatMap(({ from, to }, at) =>
      missing(["edges", at], "component", [from, to], components),
    ),
    ...system.flows.flatMap(({ id, from, via, to }) =>
      missing(["flows", id], "component", [from, ...via, to], components),
    ),
    ...system.decisions.flatMap(({ id, choice, options }) =>
      missing(
        ["decisions", id, "choice"],
        "option",
        [choice],
        options.map(({ name }) => name),
      ),
    ),
    ...system.twists.flatMap(({ set, changes }, at) => [
      ...missing(["twists", at], "assumption", Object.keys(set), assumptions),
      ...missing(["twists", at], "estimate", changes, estimates),
    ]),
    ...system.sections.flatMap(({ id, followUps }) => {
      const named = followUps.flatMap(({ when = "" }) => /\((.*)\)/.exec(when)?.[1] ?? []);
      return missing(["sections", id], "row or slot", named, rows);
    }),
  ];
}

export function missing(
  place: Place,
  what: string,
  named: readonly string[],
  known: readonly string[],
): Problem[] {
  return named
    .filter((name) => !known.includes(name))
    .map((name) => ({
      check: "names",
      place,
      message: `${place.join(".")}: there is no ${what} "${name}".`,
      fix: `Add it, or use one of: ${known.join(", ")}.`,
    }));
}

function checkServed({ requirements, operations }: System): Problem[] {
  return requirements
    .filter(({ kind, noApi }) => kind === "functional" && noApi === undefined)
    .filter(({ id }) => !operations.some(({ requirement }) => requirement === id))
    .map(({ id }) => ({
      check: "served",
      place: ["requirements", id],
      message: `No operation serves the requirement "${id}".`,
      fix: "Add an operation that names it, or say in noApi why there is none.",
    }));
}

const SESSION_MINUTES = 45;

function checkMinutes({ sections }: System): Problem[] {
  const total = sections.reduce((sum, { minutes }) => sum + minutes, 0);
  if (total === SESSION_MINUTES) return [];
  const message = `The sections take ${total} minutes, a session has ${SESSION_MINUTES}.`;
  return [
    { check: "minutes", place: ["sections"], message, fix: "Adjust them so that they add up." },
  ];
}
