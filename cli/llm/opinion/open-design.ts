import { resumeSession } from "../../../graders/rounds/index.ts";
import type { ReviewSubject } from "../../workspace/api/designs.ts";
import type { Workspace } from "../../workspace/api/workspace.ts";
import { type GradedDesign, gradedDesign } from "../../workspace/designs/graded-design.ts";

/** @throws KataError `unknown-system`, `session-unreadable` */
export async function openDesign(
  { designs, rounds }: Workspace,
  { system: slug, sheet, round: id }: ReviewSubject,
): Promise<GradedDesign> {
  const { system } = await designs.open({ system: slug, audience: "candidate" });
  const round = id === undefined ? undefined : await rounds.read({ id });
  return gradedDesign(system, sheet, round && resumeSession(system, round.events));
}
