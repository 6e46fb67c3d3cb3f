import type { Worksheet } from "../document/parse-worksheet.ts";
import { NO_DESIGN } from "../document/read-design-parts.ts";
import { Plan } from "./calculate/plan.ts";
import { checkPaths } from "./checks/check-paths.ts";
import type { Subject } from "./subject.ts";

/** A sheet's design, laid over its task. A round takes a request outside the core as sketched, until it works. */
export function planFor(subject: Subject, sheet: Worksheet): Plan {
  const { task, amounts, format } = subject;
  const whole = new Plan(task, format.read(subject, sheet), amounts);
  if (sheet.front?.hasKeyEstimates !== true || task.coreRequests === undefined) return whole;
  const broken = checkPaths(whole).flatMap(({ id, faults }) => (faults.length > 0 ? id : []));
  const sketched = Object.keys(task.requests).filter(
    (id) => task.coreRequests?.includes(id) === false && broken.includes(`request.${id}`),
  );
  const { design = NO_DESIGN } = sheet;
  const requests = design.requests.filter(({ name }) => !sketched.includes(name));
  const core = format.read(subject, { ...sheet, design: { ...design, requests } });
  return new Plan(task, core, amounts, sketched);
}
