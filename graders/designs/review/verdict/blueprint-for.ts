import type { Blueprint } from "../../calculate/blueprint.ts";
import { checkPaths } from "../../rules/steps/working-requests.rule.ts";
import type { Worksheet } from "../../sheet/document/parse-worksheet.ts";
import { isDrawn, NO_DESIGN } from "../../sheet/document/read-design-parts.ts";
import type { Subject } from "./subject.ts";

/** A sheet's design, laid over its task. A round takes a request outside the core as sketched, until it works. */
export function blueprintFor(subject: Subject, sheet: Worksheet): Blueprint {
  const { format } = subject;
  const whole = new format.Blueprint(subject, format.read(subject, sheet));
  const optional = optionalRequests(subject, sheet);
  if (optional.length === 0) return whole;
  const broken = checkPaths(whole).flatMap(({ id, faults }) => (faults.length > 0 ? id : []));
  const sketched = optional.filter((id) => broken.includes(`request.${id}`));
  const { design = NO_DESIGN } = sheet;
  const requests = design.requests.filter(({ name }) => !sketched.includes(name));
  const core = format.read(subject, { ...sheet, design: { ...design, requests } });
  return new format.Blueprint(subject, core, sketched);
}

/** The requests that a round does not ask for, or that a partial sheet has yet to draw. */
export function optionalRequests(subject: Subject | undefined, sheet: Worksheet): string[] {
  const { requests = {}, coreRequests } = subject?.task ?? {};
  const { front, design = NO_DESIGN } = sheet;
  if (isPartial(sheet)) {
    const drawn = design.requests.filter((it) => isDrawn({ ...design, requests: [it] }));
    return Object.keys(requests).filter((id) => !drawn.some(({ name }) => name === id));
  }
  if (front?.hasKeyEstimates !== true || coreRequests === undefined) return [];
  return Object.keys(requests).filter((id) => !coreRequests.includes(id));
}

/** A round's sheet has its own rule for the requests to draw, and an empty sheet has nothing to judge. */
export function isPartial({ front, design = NO_DESIGN }: Worksheet): boolean {
  return front?.isPartial === true && front.hasKeyEstimates !== true && isDrawn(design);
}
