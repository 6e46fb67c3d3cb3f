import type { StepFormat } from "../../designs/judge/subject.ts";
import { checkCrashes } from "./check-crashes.ts";
import { checkPromises } from "./check-promises.ts";
import { checkRaces } from "./check-races.ts";
import { checkRetries } from "./check-retries.ts";
import { holds } from "./conditions.ts";
import { readDesign } from "./read-design.ts";
import type { Plan } from "./worded-plan.ts";

/** Steps in English. This folder is frozen, because stored sheets must keep their grades. */
export const FORMAT_2: StepFormat = {
  read: readDesign,
  checkPromises,
  checkRules: (plan: Plan) => [...checkRaces(plan), ...checkRetries(plan), checkCrashes(plan)],
  holds,
};
