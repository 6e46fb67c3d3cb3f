import { KataError } from "../../model/kata-error.ts";
import {
  type Overrides,
  assumptionValues,
  plausibleRange,
} from "../definition/assumption-values.ts";
import { computeEstimates, orderFormulas } from "../definition/compute-estimates.ts";
import type { System } from "../definition/system.ts";
import { createVariant } from "../definition/variant.ts";
import type { Quantity } from "../quantity/dimension.ts";
import { parseQuantity } from "../quantity/parse-quantity.ts";
import type { Problem } from "./problem.ts";

/** How far a source's number may be from ours without an explanation. */
const MAX_UNEXPLAINED_RATIO = 1.025;

/**
 * Checks that formulas parse, have their declared dimension, and stay finite and positive at the
 * ends of the plausible ranges; that estimates depend on assumptions; and that twists change what
 * they list.
 */
export function checkEstimates(system: System): Problem[] {
  const broken = tryEstimates(system);
  if (broken !== undefined) return [broken];
  return [
    ...checkRanges(system),
    ...checkCorners(system),
    ...checkRoots(system),
    ...checkSources(system),
    ...checkTwists(system),
  ];
}

function tryEstimates(system: System): Problem | undefined {
  try {
    computeEstimates(system, assumptionValues(system));
    for (const id of Object.keys(system.assumptions)) plausibleRange(system, id);
    return undefined;
  } catch (error) {
    if (!(error instanceof KataError)) throw error;
    const place = /(?:estimates|assumptions)[.\w]+/.exec(error.message)?.[0].split(".");
    return problem(
      "formulas",
      place ?? ["estimates"],
      error.message,
      "Correct the formula or the value.",
    );
  }
}

function checkRanges(system: System): Problem[] {
  return [...assumptionValues(system)].flatMap(([id, { value }]) => {
    const { min, max } = plausibleRange(system, id);
    if (0 < min && min <= value && value <= max) return [];
    return [
      problem(
        "ranges",
        ["assumptions", id],
        `The value of ${id} is not between min and max, or min is not above zero.`,
        "Widen the range, or correct the value.",
      ),
    ];
  });
}

/**
 * Tries each assumption at its min and max with the others unchanged, then all of them together.
 */
function checkCorners(system: System): Problem[] {
  const given = assumptionValues(system);
  const ranges = new Map([...given.keys()].map((id) => [id, plausibleRange(system, id)]));
  const corners: [string, ReadonlyMap<string, Quantity>][] = (["min", "max"] as const).flatMap(
    (end) => {
      const at = (id: string, quantity: Quantity): Quantity => ({
        ...quantity,
        value: ranges.get(id)?.[end] ?? quantity.value,
      });
      const all = new Map([...given].map(([id, quantity]) => [id, at(id, quantity)]));
      const single = [...given].map(([id, quantity]): [string, ReadonlyMap<string, Quantity>] => [
        `${id} at its ${end}`,
        new Map(given).set(id, at(id, quantity)),
      ]);
      return [[`all assumptions at their ${end}`, all], ...single];
    },
  );
  return corners.flatMap(([where, values]) => {
    try {
      const bad = [...computeEstimates(system, values)].find(([, value]) => !(value > 0));
      if (bad === undefined) return [];
      return [
        problem(
          "corners",
          ["estimates", bad[0]],
          `With ${where}, ${bad[0]} is ${bad[1]}.`,
          "Narrow the range, or correct the formula.",
        ),
      ];
    } catch (error) {
      if (!(error instanceof KataError)) throw error;
      return [
        problem(
          "corners",
          ["assumptions"],
          `With ${where}: ${error.message}`,
          "Narrow the range, or correct the formula.",
        ),
      ];
    }
  });
}

/** An estimate that depends on no assumption would ask the candidate for a constant. */
function checkRoots(system: System): Problem[] {
  const rooted = new Set(Object.keys(system.assumptions));
  return [...orderFormulas(system)].flatMap(([id, { names }]) => {
    if (names.some((name) => rooted.has(name))) {
      rooted.add(id);
      return [];
    }
    if (system.estimates[id]?.asked === false) return [];
    return [
      problem(
        "roots",
        ["estimates", id],
        `The estimate ${id} depends on no assumption.`,
        "Make an assumption of one of its numbers.",
      ),
    ];
  });
}

/** If a source's number differs from ours, a note must explain why. */
function checkSources(system: System): Problem[] {
  const { results } = createVariant(system);
  return Object.entries(system.estimates).flatMap(([id, { kind, source, seedFigure, note }]) => {
    if (source === "kata") {
      if (seedFigure === undefined) return [];
      return [
        problem(
          "sources",
          ["estimates", id],
          `${id} is ours, yet it has a figure of the sources.`,
          "Correct source or seedFigure.",
        ),
      ];
    }
    if (seedFigure === undefined) {
      return [
        problem(
          "sources",
          ["estimates", id],
          `${id} is from the sources, but their figure is missing.`,
          "Give it in seedFigure.",
        ),
      ];
    }
    const read = parseQuantity(seedFigure, kind);
    const ratio = read.ok ? read.value / (results.get(id) ?? Number.NaN) : Number.NaN;
    if (note !== undefined || Math.max(ratio, 1 / ratio) <= MAX_UNEXPLAINED_RATIO) return [];
    return [
      problem(
        "sources",
        ["estimates", id],
        `Their figure for ${id}, ${seedFigure}, is not ours, and no note says why.`,
        "Say why in note.",
      ),
    ];
  });
}

function checkTwists(system: System): Problem[] {
  const before = createVariant(system).results;
  return system.twists.flatMap(({ set, changes }, at) => {
    const known = Object.entries(set).filter(([id]) => Object.hasOwn(system.assumptions, id));
    let after: ReadonlyMap<string, number>;
    try {
      after = createVariant(system, Object.fromEntries(known) as Overrides).results;
    } catch (error) {
      if (!(error instanceof KataError)) throw error;
      return [problem("twists", ["twists", at], error.message, "Correct the value.")];
    }
    const unchanged = changes.filter((id) => before.get(id) === after.get(id));
    return unchanged.map((id) =>
      problem(
        "twists",
        ["twists", at],
        `The twist does not move ${id}.`,
        "Take it out of changes, or set what moves it.",
      ),
    );
  });
}

function problem(check: string, place: Problem["place"], message: string, fix: string): Problem {
  return { check, place, message, fix };
}
