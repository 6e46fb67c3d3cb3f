import type { Blueprint } from "../../calculate/blueprint.ts";
import type { Challenge } from "../../task/challenge.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";
import { coversCheck } from "../challenges/challenge-checks.ts";
import type { ToExplain } from "../challenges/challenge-verdict.ts";
import type { DesignVerdict } from "../verdict/design-verdict.ts";

/** The part of a challenge that no rule tests, if it has such a part. */
export function leftToExplain(
  challenge: Challenge,
  { task }: Blueprint,
  { followUps = [], notChecked }: DesignVerdict,
): ToExplain | undefined {
  const { untestable, promises } = challenge;
  const reason = { rule: "untestable-challenge", params: { reason: untestable } } as const;
  // For a problem's question, a rule only sees that the parts of a right answer are drawn.
  const question = followUps.find(({ id }) => coversCheck(challenge, `question.${id}`));
  if (question !== undefined) return { ask: question.ask, answers: question.answers, reason };
  if (untestable !== undefined) return followUpOf(challenge, reason);
  for (const { id, that: promise, question: asked } of task.promises ?? []) {
    const isOpen = notChecked.some(
      (it) => it.rule === "promise-not-checked" && it.params.promise === promise,
    );
    if (!isOpen || !promises.includes(id)) continue;
    const open = followUpOf(challenge, { rule: "untested-guarantee", params: { promise } });
    const { ask, answers } = followUps.find((it) => it.id === asked) ?? open;
    return { ...open, ask, answers };
  }
  return undefined;
}

/** A challenge's own follow-up, as the question to answer. */
export function followUpOf({ followUp }: Challenge, reason: Diagnostic): ToExplain {
  return { ask: followUp.ask, answers: [followUp.answer], reason };
}
