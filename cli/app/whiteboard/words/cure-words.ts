import type { Finding } from "../../../../graders/designs/advice/findings.ts";
import {
  type Improvement,
  improvementsOf,
} from "../../../../graders/designs/advice/improvements.ts";
import { loadSources } from "../../../../graders/designs/advice/load-sources.ts";
import { type Calculation, usesOf } from "../../../../graders/designs/calculate/calculation.ts";
import { type Cost, dollars } from "../../../../graders/designs/calculate/cost.ts";
import type { Plan } from "../../../../graders/designs/calculate/plan.ts";
import { bytesIn, percent } from "../../../../graders/designs/calculate/use.ts";
import { type Box, capacityOf } from "../../../../graders/designs/graph/design.ts";
import type { Subject } from "../../../../graders/designs/judge/subject.ts";
import { formatQuantity } from "../../../../graders/designs/quantity/format-quantity.ts";
import type { Idea } from "./idea.ts";

/** A box that is less busy and less full than this has been sized too large. */
const IDLE_SHARE = 0.25;

/** Why a box is overloaded, full or expensive, and what kind of change helps. Undefined for other findings. */
export function cureIdea(
  subject: Subject,
  calculation: Calculation,
  { check, text, line }: Finding,
): Idea | undefined {
  const { plan, loads } = calculation;
  const box = plan.design.boxes.find((it) => it.line === line);
  if (box === undefined || (check !== "peak" && check !== "cost")) return undefined;
  const isAboutData = /% full|for storage/.test(text);
  const all = improvementsOf(subject, calculation);
  const own = all.find(
    ({ relieves, cure }) => relieves.includes(box) && (!isAboutData || cure === "objectStore"),
  );
  if (check === "peak") {
    if (own !== undefined) return improvementIdea(plan, own);
    const idea = isAboutData
      ? `It holds ${holdings(plan, box)}. Only more shards add room, since every copy holds its whole shard.`
      : moreMachines(calculation, box);
    return { idea, lesson: "sizing" };
  }
  const { use, size } = usesOf(calculation, loads.peak).find((it) => it.box === box) ?? {};
  const fullness = bytesIn(plan, box) / (capacityOf(box).bytes ?? Infinity) / (size?.shards ?? 1);
  if (text.includes("for machines") && Math.max(use?.share ?? 0, fullness) < IDLE_SHARE)
    return {
      idea: `${box.name} is only ${percent(use?.share ?? 0)} busy at the peak, so you pay for idle machines.`,
      lesson: "sizing",
    };
  const best = own ?? all[0];
  if (best !== undefined) return improvementIdea(plan, best);
  return {
    idea: isAboutData
      ? `It holds ${holdings(plan, box)}, and you pay for each copy. Keep fewer copies, or use a cheaper kind of store.`
      : `${mainCause(calculation, box)}Look for a way to do that less often, or on a cheaper kind of box.`,
  };
}

/** For a design that holds up. */
export function biggestImprovement(subject: Subject, calculation: Calculation): Idea | undefined {
  const [best] = improvementsOf(subject, calculation);
  return best && improvementIdea(calculation.plan, best);
}

function improvementIdea(plan: Plan, { cure, route, hop }: Improvement): Idea {
  const { name, to } = hop;
  const { label, totalBytes, hitRate } = plan.data(name);
  const request = `“${route.task?.label}”`;
  const ideas = {
    objectStore: `${to.name} holds ${formatQuantity(totalBytes, "bytes")} of ${name} (${label}), on expensive disks and in every copy. Files belong in an Object store: write and read them there.`,
    cdn: `${request} sends every file from your own data center, and you pay for that traffic. A CDN sends it for less: let the client read ${name} from a CDN, and the CDN from the store.`,
    prepare: `${request} reads ${name} ${formatQuantity(plan.countOf(route, hop), "count")} times for one answer. Prepare that answer when the data is written, and keep it in a Cache. The request lists this other way.`,
    cache: `${request} reads all its ${name} from ${to.name}. Read them from a Cache first, and only about ${percent(1 - hitRate)} of those reads get that far.`,
  };
  return { idea: ideas[cure], lesson: cure };
}

function moreMachines(calculation: Calculation, box: Box): string {
  const { shardReads = 0 } = calculation.loads.peak.get(box) ?? {};
  const forStore =
    shardReads > 0
      ? "Some reads cannot be split over shards, so they need more copies. Writes need more shards."
      : "More shards split the writes and the reads. More copies share only the reads.";
  return (
    mainCause(calculation, box) +
    (capacityOf(box).role === "store" ? forStore : "More machines share that work.")
  );
}

function mainCause(calculation: Calculation, box: Box): string {
  const [top] = loadSources(calculation, box);
  return top === undefined
    ? ""
    : `Its largest load comes from “${top.route.task?.label ?? "a background job"}”. `;
}

/** `183 TB of tweets, 640 GB of follows` */
export function holdings(plan: Plan, box: Box): string {
  return [...plan.heldBy(box)]
    .toSorted(([, a], [, b]) => b - a)
    .map(([name, bytes]) => `${formatQuantity(bytes, "bytes")} of ${name}`)
    .join(", ");
}

/** `$300K a month for traffic to users, $55K for machines` */
export function billText({ kind }: Box, { machines, data, traffic }: Cost): string {
  const storage = kind === "object" ? "storage and calls" : "storage";
  return Object.entries({ machines, "traffic to users": traffic, [storage]: data - traffic })
    .filter(([, amount]) => amount >= 1)
    .toSorted(([, a], [, b]) => b - a)
    .map(([part, amount], at) => `${dollars(amount)}${at === 0 ? " a month" : ""} for ${part}`)
    .join(", ");
}
