import type { Worksheet } from "../document/parse-worksheet.ts";
import { Plan } from "./calculate/plan.ts";
import { checkPaths } from "./checks/check-paths.ts";
import type { Subject } from "./subject.ts";

/** A sheet's design, laid over its task. A round takes a request outside the core as sketched, until it works. */
export function planFor(subject: Subject, sheet: Worksheet): Plan {
  const { task, amounts, format } = subject;
  const design = format.read(subject, sheet);
  const whole = new Plan(task, design, amounts);
  if (sheet.front?.hasKeyEstimates !== true || task.coreRequests === undefined) return whole;
  const broken = checkPaths(whole).flatMap(({ id, faults }) => (faults.length > 0 ? id : []));
  const sketched = Object.keys(task.requests).filter(
    (id) => task.coreRequests?.includes(id) === false && broken.includes(`request.${id}`),
  );
  const isSketch = (line: number): boolean =>
    sheet.design?.requests.some(
      ({ name, lines }) => sketched.includes(name) && lines.some((it) => it.line === line),
    ) === true;
  const rest = {
    paths: design.paths.filter(({ request = "" }) => !sketched.includes(request)),
    proposals: design.proposals.filter(({ lines }) => !lines.some(isSketch)),
    problems: design.problems.filter(({ line }) => !isSketch(line)),
  };
  return new Plan(task, { ...design, ...rest }, amounts, sketched);
}
