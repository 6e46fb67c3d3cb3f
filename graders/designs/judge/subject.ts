import type { Condition } from "../definition/condition.ts";
import type { DesignTask } from "../definition/design-parts.ts";
import type { System } from "../definition/system.ts";
import type { Worksheet } from "../document/parse-worksheet.ts";
import type { Amounts } from "../calculate/amounts.ts";
import type { Plan, Route } from "../calculate/plan.ts";
import type { Check, Fault } from "../rules/check.ts";
import type { Design } from "../graph/design.ts";

/** What a design is judged against. */
export interface Subject {
  readonly system: System;
  readonly task: DesignTask;
  readonly amounts: Amounts;
  readonly format: StepFormat;
}

/** What differs between sheet formats. The calculation and all other checks are shared. */
export interface StepFormat {
  /** It never throws: what it cannot read is a problem. */
  read(subject: Subject, sheet: Worksheet): Design;
  /** What a request promises beyond its steps: how fresh, how soon, and for how many servers. */
  checkPromises(plan: Plan, route: Route, isWhole: boolean): Fault[];
  /** Races, retries and crashes. */
  checkRules(plan: Plan): Check[];
  /** Whether a design has what a definition asks for, or the question that would decide it. */
  holds(plan: Plan, condition: Condition): boolean | Fault;
}
