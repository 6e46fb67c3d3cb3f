import { parseWorksheet } from "../../designs/document/parse-worksheet.ts";
import { isLeading } from "../../rounds/design/first-design/leading-questions.ts";
import { subjectOf } from "../../rounds/design/probes/probe.ts";
import { weakPoints } from "../../rounds/design/probes/weak-points.ts";
import { exchangesOf } from "../../rounds/design/report/exchanges.ts";
import type { RoundScore } from "../../rounds/design/report/score-round.ts";
import type { Session } from "../../rounds/design/session.ts";
import type { Trial } from "../skills/evidence.ts";
import { judgeSheet } from "../skills/first-designs/judge-sheet.ts";
import { skillOfCheck } from "../skills/first-designs/request-trials.ts";

/** The labels of the tests that the first design could have failed, and passed. */
export interface PassedTests {
  readonly unaided: readonly string[];
  /** A question or a hint came before the decision that passes these. */
  readonly led: readonly string[];
}

/** A round without a first design is judged by its last sheet. */
export function passedTests(session: Session, { first, final, sheets }: RoundScore): PassedTests {
  const { trials } = judgeSheet(session.system, parseWorksheet(sheets.first ?? sheets.final), true);
  // A test that one request passes and another fails is not passed.
  const failed = weakPoints(first ?? final).map(({ check }) => check.label);
  const passed = trials.filter(
    ({ score, skill, label }) =>
      score === 1 && skill !== "estimating" && skill !== "apis" && !failed.includes(label),
  );
  const led = new Set(passed.filter(wasLedIn(session)).map(({ label }) => label));
  const unaided = new Set(passed.map(({ label }) => label).filter((label) => !led.has(label)));
  return { unaided: [...unaided], led: [...led] };
}

function wasLedIn(session: Session): (trial: Trial) => boolean {
  const { events } = session;
  const end = events.findIndex((it) => it.kind === "snapshot" && it.of === "first");
  const early = exchangesOf({ events: end === -1 ? events : events.slice(0, end) });
  // A hint that is not about a question may have been about anything.
  const hadHint = early.others.some(({ kind }) => kind === "hint");
  const discussed = early.exchanges.map(({ probe, followUp }) =>
    probe?.topic === "silence" ? undefined : (probe ?? followUp)?.skill,
  );
  const asked = exchangesOf(session).exchanges.flatMap(({ probe, events: said }) =>
    probe?.topic === "silence" && (isLeading(probe) || said.some(({ kind }) => kind === "hint"))
      ? subjectOf(probe)
      : [],
  );
  return ({ id, skill }) =>
    hadHint ||
    discussed.includes(skill) ||
    asked.some(
      (check) =>
        id.split(" ")[0] === check || (id.startsWith("request.") && skillOfCheck(check) === skill),
    );
}
