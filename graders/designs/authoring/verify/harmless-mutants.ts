import type { Blueprint } from "../../calculate/blueprint.ts";
import { isAfterFailure } from "../../design/branches.ts";
import { type Hop, isCacheRead, rootOf } from "../../design/design.ts";
import type { Mutant } from "./mutants.ts";

/** A kind of change to a step that breaks no guarantee of the task. */
interface Excuse {
  readonly why: string;
  /** The kinds of mutants that it covers. By default, all. */
  readonly kinds?: readonly Mutant["kind"][];
  readonly fits: (hop: Hop, blueprint: Blueprint) => boolean;
}

const EXCUSES: readonly Excuse[] = [
  {
    why: "the notation implies the step: a delivery, an outbox before a relay, or a cache fill",
    kinds: ["drop", "no-wait"],
    fits: (hop, blueprint) =>
      hop.verb === "deliver" ||
      (hop.verb === "write" && hop.name === "outbox") ||
      (hop.branch === "miss" && blueprint.isFill(hop)),
  },
  {
    why: "a design without this cache only needs more machines",
    kinds: ["drop"],
    fits: (hop, blueprint) => isCacheRead(hop) && blueprint.fallbackOf(hop) === "read",
  },
  {
    why: "the task asks nothing of this third party",
    fits: ({ verb, to }) => verb === "pass" && to.kind === "external",
  },
  {
    why: "the step only handles a failure",
    fits: (hop, { hops }) => isAfterFailure(hop, hops),
  },
  {
    why: "a client's call is the same request, whether or not the client waits",
    kinds: ["no-wait"],
    fits: ({ from }) => from.kind === "client",
  },
  {
    why: "the task allows this data to be lost",
    kinds: ["no-wait", "early-reply"],
    fits: ({ name, attributes }, blueprint) =>
      blueprint.task.data[name]?.loss === "harmless" && attributes.guard === undefined,
  },
  {
    why: "the timer's next run repeats a write that was lost",
    kinds: ["no-wait"],
    fits: (hop) => rootOf(hop).everySeconds !== undefined && hop.attributes.guard === undefined,
  },
];

/** Why a mutant of this design is harmless, or undefined if it may break a guarantee. */
export function excuseFor(blueprint: Blueprint, mutant: Mutant): string | undefined {
  const { kind, line, part } = mutant;
  if (kind === "column" || kind === "index") return excuseForTable(blueprint, mutant);
  const steps = blueprint.hops.filter(
    (hop) => hop.line === line && (part ?? hop.part) === hop.part,
  );
  if (steps.length === 0) return undefined;
  return EXCUSES.find(
    ({ kinds, fits }) =>
      (kinds?.includes(kind) ?? true) && steps.every((hop) => fits(hop, blueprint)),
  )?.why;
}

function excuseForTable({ task }: Blueprint, { name }: Mutant): string | undefined {
  const isNamed = name === undefined || JSON.stringify(task).includes(`"${name}"`);
  return isNamed ? undefined : "no requirement of the task names the column";
}
