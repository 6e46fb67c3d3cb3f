import { ENGLISH_FORMAT } from "../../designs/document/slots.ts";
import type { SheetFormat } from "../../designs/judge/sheet-format.ts";
import { remarksOn } from "../../designs/judge/step-remarks.ts";
import { checkCrashes } from "./check-crashes.ts";
import { checkPromises } from "./check-promises.ts";
import { checkRaces } from "./check-races.ts";
import { checkRetries } from "./check-retries.ts";
import { holds } from "./conditions.ts";
import { ENGLISH } from "./english-dialect.ts";
import { ENGLISH_INSTRUCTIONS } from "./english-instructions.ts";
import { EnglishPlan } from "./english-plan.ts";
import { readDesign } from "./read-design.ts";
import type { Plan, Route } from "./worded-plan.ts";

/** Steps in English. This folder is frozen, because stored sheets must keep their grades. */
export const FORMAT_2: SheetFormat = {
  number: ENGLISH_FORMAT,
  lastEdition: 1,
  instructions: ENGLISH_INSTRUCTIONS,
  dialect: ENGLISH,
  read: readDesign,
  Plan: EnglishPlan,
  remarksOn: (plan, route, hop, traffic) => ({
    ...remarksOn(plan, route, hop, traffic),
    rare: hop.branch === "rare" && "after a failure",
    // The reader has guessed these, so they are not shown as the candidate's statements.
    timeout: false,
    parallel: false,
    transaction: false,
    attributes: false,
  }),
  checkPromises: (plan: Plan, route: Route, isWhole) => (isWhole ? checkPromises(plan, route) : []),
  checkRules: (plan: Plan, isWhole) =>
    isWhole ? [...checkRaces(plan), ...checkRetries(plan), checkCrashes(plan)] : [],
  holds,
  checkWorkingRequests: () => [],
  repairCrash: () => undefined,
  taskProblems: () => [],
  changesLineOffset: 0,
};
