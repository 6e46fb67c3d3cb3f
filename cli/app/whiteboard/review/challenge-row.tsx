import type { ReactElement, ReactNode } from "react";
import {
  type AgendaEntry,
  inOwnWords,
  isTest,
  largeStoresOf,
  messageOf,
  type OpenItem,
  partNoteOf,
  TEST_STATES,
  type TestState,
  titleOfTest,
} from "../../../../graders/designs/index.ts";
import { Icon } from "../../controls/icon.tsx";
import { withCode } from "../findings/findings.tsx";
import { useWhiteboard } from "../state/whiteboard.ts";

/** `untested` is for the card of a challenge that is no test, as when an interviewer poses it. */
type Look = TestState | "untested";

const LOOKS: Readonly<Record<Look, { label: string; mark: ReactNode }>> = {
  passed: { label: "Passed", mark: <Icon name="check" /> },
  failed: { label: "Failed", mark: <Icon name="remove" /> },
  open: { label: "Open", mark: "?" },
  explained: { label: "Explained, but not tested", mark: "“" },
  untested: { label: "Not tested", mark: "" },
};

const SHORT_REASONS: Readonly<Record<string, string>> = {
  "challenge-waits-for-requests": "waits until your requests work",
  "challenge-waits-for-line": "waits for a step that kata cannot read",
  "challenge-waits-for-answer": "waits for another answer",
  "challenge-waits-for-challenge": "waits for another answer",
  "challenge-waits-for-part": "waits for your API and tables",
  "challenge-waits-for-peak": "waits until the peak load fits",
  "challenge-waits-for-fix": "waits for another fix",
};

/** A closed test: its title, its state, and what kata has tested or has found. */
export function ChallengeRow({
  entry,
  onOpen,
}: {
  entry: AgendaEntry;
  onOpen: () => void;
}): ReactElement {
  const { state, challenge, items } = entry;
  const { calculation, report } = useWhiteboard().run ?? {};
  const title = titleOfTest(challenge ?? entry);
  const partNote = challenge && partNoteOf(challenge);
  let reason = SHORT_REASONS[challenge?.reasons[0]?.rule ?? ""];
  if (state === "failed") reason = items[0]?.failure?.headline;
  if (state === "needs-answer")
    reason = items[0] && lacksStep(items[0]) ? "a step is missing" : "needs your answer";
  if (state === "needs-answer" && items[0]?.says.rule === "request-not-traced")
    reason = "not traced yet";
  if (state === "on-your-word" && challenge?.explanation) reason = `“${challenge.explanation}”`;
  if (lookOf(entry) === "untested" && challenge?.toExplain)
    reason = messageOf(challenge.toExplain.reason).what;
  const [claim] = inOwnWords(calculation?.blueprint, challenge?.tried ?? []);
  const stores = report && challenge ? largeStoresOf(report.design, challenge) : [];
  return (
    <li data-state={lookOf(entry)}>
      <button type="button" className="challenge-head" title={title} onClick={onOpen}>
        <StateMark state={lookOf(entry)} />
        <b>{title}</b>{" "}
        <small>
          <em>{stateText(entry)}</em>
          {reason && withCode(` · ${reason}`)}
          {claim && <span className="claim"> · {withCode(messageOf(claim).what)}</span>}
        </small>{" "}
        {partNote && <small className="part-note">{partNote}</small>}{" "}
        {stores.map(({ params: { box, machines } }) => (
          <small key={box} className="large-store">
            Only with {machines} machines for {box}
          </small>
        ))}
      </button>
    </li>
  );
}

function lacksStep(item: OpenItem): boolean {
  return (
    item.kind === "trace" ||
    item.says.rule === "guarantee-without-step" ||
    (item.kind === "choose" && item.answerBy === "newStep")
  );
}

export function lookOf({ state, challenge }: AgendaEntry): Look {
  return challenge === undefined || isTest(challenge) ? TEST_STATES[state] : "untested";
}

export function stateText(entry: AgendaEntry, isOwnQuestion = false): string {
  const { state, challenge, isOptional } = entry;
  if (isOptional === true) return isOwnQuestion ? "Worth a look" : "Costs points, but not the pass";
  if (state === "passed") return challenge?.withHelp ? "Passed with help" : "Passed";
  return LOOKS[lookOf(entry)].label + (challenge?.dispute === undefined ? "" : ", disputed");
}

export function StateMark({
  state,
  isLabeled = false,
}: {
  state: Look;
  isLabeled?: boolean;
}): ReactElement {
  const { label, mark } = LOOKS[state];
  return (
    <i
      className="state-mark"
      data-state={state}
      role="img"
      aria-label={label}
      aria-hidden={!isLabeled}
    >
      {mark}
    </i>
  );
}
