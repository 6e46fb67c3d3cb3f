import { testedChallenge } from "../../designs/advice/agenda/open-points.ts";
import { runChallenge } from "../../designs/judge/scenarios/run-challenge.ts";
import { blueprintFor } from "../../designs/judge/verdict/blueprint-for.ts";
import type { Subject } from "../../designs/judge/verdict/subject.ts";
import { challengesOf } from "../../designs/problem/default-challenges.ts";
import { readSheet } from "../../designs/syntax/board/read-board.ts";

/** Whether a worksheet fails a run of the test with this check. This is much faster than grading it. */
export function failsTest(subject: Subject, text: string, check = ""): boolean {
  const id = testedChallenge(check);
  const challenge = challengesOf(subject.task).find((it) => it.id === id);
  if (challenge === undefined) return false;
  const blueprint = blueprintFor(subject, readSheet(text).worksheet);
  return runChallenge(blueprint, challenge)?.result.state === "failed";
}
