import type { PlanStanding, PlanStep } from "../../../graders/study/index.ts";
import { counted } from "./plan-phrases.ts";

const KINDS_OF_WORK: Readonly<Record<PlanStep["kind"], "designing" | "coding" | "studying">> = {
  sketch: "designing",
  worksheet: "designing",
  "walk-through": "designing",
  round: "designing",
  mock: "designing",
  kata: "coding",
  level: "coding",
  scaling: "coding",
  serve: "coding",
  lesson: "studying",
  cards: "studying",
  drills: "studying",
};

/** How many systems a plan has, and where its required hours go. */
export function planSummary({ steps }: Pick<PlanStanding, "steps">): string {
  const required = steps.filter(({ extra }) => !extra);
  const minutesOf = (some: readonly PlanStep[]): number =>
    some.reduce((sum, { minutes }) => sum + minutes, 0);
  const total = minutesOf(required);
  const percentOf = (work: string): number =>
    Math.round(
      (100 * minutesOf(required.filter((it) => workOf(it) === work))) / Math.max(1, total),
    );
  const systems = new Set(
    required.filter(({ kind }) => kind === "worksheet" || kind === "round").map(({ slug }) => slug),
  );
  const size = `${counted(systems.size, "system")} in about ${counted(Math.max(1, Math.round(total / 60)), "hour")}`;
  const [designing, coding] = [percentOf("designing"), percentOf("coding")];
  return coding === 0
    ? `${size}: ${designing}% is designing, and the rest is lessons and drills.`
    : `${size}: ${designing}% is designing, ${coding}% is coding, and the rest is lessons and drills.`;
}

/** The slug of a `mock` begins with its format. */
function workOf({ kind, slug }: PlanStep): string {
  return kind === "mock" && slug !== "design" ? "coding" : KINDS_OF_WORK[kind];
}
