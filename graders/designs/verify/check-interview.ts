import type { Condition } from "../definition/condition.ts";
import type { Place } from "../definition/definition-text.ts";
import type { DesignTask } from "../definition/design-parts.ts";
import type { System } from "../definition/system.ts";
import { missing } from "./check-references.ts";
import type { Problem } from "./problem.ts";

/** The checks of a design that a deep dive can be about, besides its requests and questions. */
const CHECKS =
  "retry crash race regionLag peak hotKey shardKeys latency machine region zone coldCache slowProvider cost".split(
    " ",
  );

/** Deep dives and the conditions of questions must name what exists. Only for the current version. */
export function checkInterview(system: System): Problem[] {
  const { design: task, deepDives = [], sections, decisions } = system;
  if (task === undefined) return [];
  const subjects = subjectsOf(system, task);
  return [
    ...deepDives.flatMap(({ id, about }) => missing(["deepDives", id], "subject", about, subjects)),
    ...sections.flatMap(({ id, followUps }) =>
      checkConditions(
        ["sections", id],
        task,
        followUps.flatMap(({ needs = [] }) => needs),
      ),
    ),
    ...decisions.flatMap(({ id, options }) =>
      checkConditions(
        ["decisions", id],
        task,
        options.flatMap(({ shownBy = [] }) => shownBy),
      ),
    ),
  ];
}

function subjectsOf({ sections, decisions }: System, task: DesignTask): string[] {
  const data = Object.keys(task.data);
  const names = {
    decision: decisions.map(({ id }) => id),
    followUp: sections.flatMap(({ followUps }) => followUps.flatMap(({ id }) => id ?? [])),
    question: Object.keys(task.questions),
    request: Object.keys(task.requests),
    store: data,
    key: data,
    cache: data,
    guard: data,
    replicas: data,
    timing: [...data, ...Object.keys(task.work), "provider"],
  };
  const prefixed = Object.entries(names).flatMap(([kind, ids]) => ids.map((id) => `${kind}.${id}`));
  return [...prefixed, ...CHECKS];
}

function checkConditions(place: Place, task: DesignTask, all: readonly Condition[]): Problem[] {
  const named = all.flatMap((it) =>
    "data" in it ? it.data : ("step" in it && it.step?.split(" ")[1]) || [],
  );
  const requests = all.flatMap((it) => ("in" in it && it.in) || []);
  return [
    ...missing(place, "data or work", named, [
      ...Object.keys({ ...task.data, ...task.work }),
      "provider",
    ]),
    ...missing(place, "request", requests, [...Object.keys(task.requests), "job"]),
  ];
}
