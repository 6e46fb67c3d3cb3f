import type { ReactElement, ReactNode } from "react";
import {
  type AgendaEntry,
  type ChallengeState,
  techniqueUsed,
} from "../../../../graders/designs/index.ts";
import { Icon } from "../../controls/icon.tsx";
import { withCode } from "../findings/findings.tsx";
import { useWhiteboard } from "../state/whiteboard.ts";
import { useGuide } from "./use-guide.ts";

const STATES: Readonly<Record<ChallengeState, { label: string; mark: ReactNode }>> = {
  passed: { label: "Passed", mark: <Icon name="check" /> },
  failed: { label: "Failed", mark: <Icon name="remove" /> },
  "needs-answer": { label: "Needs your answer", mark: "?" },
  "on-your-word": { label: "On your word", mark: "“" },
  "not-checked": { label: "Not checked", mark: "" },
};

const SHORT_REASONS: Readonly<Record<string, string>> = {
  "challenge-left-out": "optional, left out",
  "challenge-waits-for-requests": "waits until your requests work",
  "challenge-waits-for-line": "waits for a step that kata cannot read",
  "challenge-waits-for-answer": "waits for another answer",
  "challenge-waits-for-peak": "waits until the peak load fits",
  "challenge-waits-for-incident": "fails an optional incident",
};

/** A closed challenge: its title, its state, and the reason in a few words. */
export function ChallengeRow({
  entry,
  onOpen,
}: {
  entry: AgendaEntry;
  onOpen: () => void;
}): ReactElement {
  const { id, title, state, challenge, items } = entry;
  const calculation = useWhiteboard().run?.calculation;
  const guide = useGuide(id);
  let reason = SHORT_REASONS[challenge?.reasons[0]?.rule ?? ""];
  if (state === "failed") reason = items[0]?.failure?.headline;
  if (state === "passed") reason = calculation && guide && techniqueUsed(calculation, guide)?.name;
  if (state === "on-your-word" && challenge?.explanation) reason = `“${challenge.explanation}”`;
  return (
    <li data-state={state}>
      <button type="button" className="challenge-head" title={title} onClick={onOpen}>
        <StateMark state={state} />
        <b>{title}</b>{" "}
        <small>
          <em>{stateText(entry)}</em>
          {reason && withCode(` · ${reason}`)}
          {challenge?.assumed && " · on kata's assumption"}
        </small>
      </button>
    </li>
  );
}

export function stateText({ state, challenge, isOptional }: AgendaEntry): string {
  if (isOptional === true) return "Costs points, but not the pass";
  if (state === "passed") return challenge?.withHelp ? "Passed with help" : "Passed";
  return STATES[state].label + (challenge?.dispute === undefined ? "" : ", disputed");
}

export function StateMark({
  state,
  isLabeled = false,
}: {
  state: ChallengeState;
  isLabeled?: boolean;
}): ReactElement {
  const { label, mark } = STATES[state];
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
