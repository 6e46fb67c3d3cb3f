import { packageVersion } from "../../../../graders/katas/index.ts";
import { findWorkspace } from "../../../../graders/records/index.ts";
import {
  firstDesignFacts,
  pointsOf,
  readSheetFile,
  scoreRound,
} from "../../../../graders/rounds/index.ts";
import {
  gradeInterview,
  readResources,
  type StoredGrade,
} from "../../../../graders/study/index.ts";
import type { CliContext } from "../../../context.ts";
import { verdictText } from "../../../ui/worksheet/report-summary.ts";
import type { OpenSession } from "./open-session.ts";

/** Grades an interview's worksheet as it is saved now, by today's rules. */
export function gradeDesign(ctx: CliContext, { session, folder }: OpenSession): StoredGrade {
  const sheet = readSheetFile(folder.worksheet);
  const score = sheet === undefined ? undefined : scoreRound(session, sheet);
  const resources = readResources(findWorkspace(ctx.cwd), session.setup.system);
  const grade = gradeInterview(session, score, resources);
  const kataVersion = packageVersion();
  if (score === undefined)
    return {
      grade,
      result: { kataVersion, points: 0, facts: ["The worksheet could not be read."] },
    };
  const { points, first, best } = score;
  const facts =
    first === undefined
      ? [verdictText(best)]
      : [verdictText(best, ["openQuestions"]), ...firstDesignFacts(score)];
  const { isDrawn } = best.diagram;
  return {
    grade,
    result: { kataVersion, points, ...(first && { firstPoints: pointsOf(first) }), isDrawn, facts },
  };
}
