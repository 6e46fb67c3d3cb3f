import { CHECK_GUIDES, skillOfFinding } from "../../../designs/rules/look-up.ts";
import type { Trial } from "../evidence.ts";
import { distinctTrials, type DrawnDesign, failure, isMistake } from "./drawn-design.ts";
import { carriesLoad, isPutToTest } from "./put-to-test.ts";
import { isOfRequests } from "./request-trials.ts";
import { skillOfQuestion } from "./task-skills.ts";

/** The trials of the design as a whole. It can fail one early, but passes only once every request works. */
export function designTrials(design: DrawnDesign): Trial[] {
  const { blueprint, verdict, findings } = design;
  const broken = findings
    .filter((it) => !isOfRequests(it.check) && it.part !== "api" && isMistake(design, it))
    .flatMap((finding) => {
      const { check, label, rule } = finding;
      const skill = skillOfQuestion(blueprint.task, check) ?? skillOfFinding(rule);
      return skill === undefined ? [] : { id: check, skill, label, ...failure(finding) };
    });
  const passed = verdict.checks.filter(({ faults }) => verdict.isComputed && faults.length === 0);
  const isSized = carriesLoad(design);
  const kept = passed.flatMap(({ id, label }) => {
    const { evidence } = CHECK_GUIDES.get(id) ?? {};
    if (isOfRequests(id) || (evidence?.needsSizes === true && !isSized)) return [];
    const skill = evidence?.skill ?? skillOfQuestion(blueprint.task, id);
    return skill === undefined || !isPutToTest(design, id) ? [] : { id, skill, label, score: 1 };
  });
  return distinctTrials([...broken, ...kept]);
}
