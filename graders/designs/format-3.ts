import { checkWorkingRequests } from "./advice/early-checks.ts";
import { repairCrash } from "./advice/repair-crash.ts";
import { Plan } from "./calculate/plan.ts";
import { TYPED_FORMAT } from "./document/slots.ts";
import { TYPED } from "./edit/dialect.ts";
import { NEWEST_EDITION } from "./editions/editions.ts";
import type { SheetFormat } from "./judge/sheet-format.ts";
import { remarksOn } from "./judge/step-remarks.ts";
import { readDesign } from "./read/read-design.ts";
import { TYPED_INSTRUCTIONS } from "./render/typed-instructions.ts";
import { checkPromises, checkRules } from "./rules/apply-rules.ts";
import { holds } from "./rules/correctness/conditions.ts";
import { typedTaskProblems } from "./verify/check-typed-task.ts";

/** Today's format: typed steps. */
export const FORMAT_3: SheetFormat = {
  number: TYPED_FORMAT,
  lastEdition: NEWEST_EDITION.number,
  instructions: TYPED_INSTRUCTIONS,
  dialect: TYPED,
  read: readDesign,
  Plan,
  remarksOn,
  checkPromises,
  checkRules,
  holds,
  checkWorkingRequests,
  repairCrash,
  taskProblems: typedTaskProblems,
  changesLineOffset: 1_000,
};
