import { type ReactElement, type ReactNode, use, useState } from "react";
import {
  type AgendaEntry,
  countOfTests,
  isTest,
  statementOf,
  TEST_STATES,
} from "../../../../graders/designs/index.ts";
import { Button, buttonClass } from "../../../ui/parts/button.tsx";
import { Icon } from "../../controls/icon.tsx";
import { ReviewAction } from "../frame/review-action.tsx";
import { CompareAddress } from "../state/page.ts";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { ServiceKataLink } from "./service-kata-link.tsx";
import { SheetResult } from "./sheet-result.tsx";
import { withCode } from "../findings/findings.tsx";

/** Whether the design passes, and how its tests stand. */
export function ResultCount({ agenda }: { readonly agenda: readonly AgendaEntry[] }): ReactElement {
  const { reached: isPassed = false, brief } = useWhiteboard().run?.report ?? {};
  const challenges = agenda.flatMap(({ challenge }) => challenge ?? []);
  const tests = challenges.filter(isTest);
  const helped = tests.filter(({ state, withHelp }) => state === "passed" && withHelp).length;
  const isOnlyOpen =
    tests.some(({ state }) => state === "needs-answer") &&
    tests.every(({ state }) => state !== "failed");
  const verdict = isPassed ? "Your design passes" : "Not passed yet";
  const sentences = [
    brief && tests.length === 0 ? "No tests yet." : `${countOfTests(tests)}.`,
    helped > 0 && `You had help with ${helped} of those that passed.`,
    isOnlyOpen && !brief && "Open blocks the pass.",
    !isPassed && whatRemains(agenda),
    isPassed &&
      challenges.some(({ toExplain }) => toExplain) &&
      "Defend asks what kata cannot test.",
    brief && "There is no score.",
  ];
  return (
    <header className="result-count">
      <h2 ref={focus} tabIndex={-1}>
        {brief ? "Tests of your brief" : verdict}
      </h2>
      <div aria-hidden="true">
        {tests.map(({ id, state }) => (
          <i key={id} data-state={TEST_STATES[state]} />
        ))}
      </div>
      <p role="status">{withCode(sentences.filter(Boolean).join(" "))}</p>
    </header>
  );
}

/** Describes the first obstacle to a pass that the challenges' states do not already show. */
function whatRemains(agenda: readonly AgendaEntry[]): string {
  for (const { title, challenge, isOptional, items } of agenda) {
    const [item] = items;
    if (item === undefined || isOptional || challenge) continue;
    const reason = item.failure
      ? `${item.failure.headline}.`
      : (item.ask ?? statementOf(item.says));
    return `Still open: “${title}”. ${reason}`;
  }
  return "";
}

interface Props {
  /** The first entry that still prevents a pass. */
  readonly next: AgendaEntry | undefined;
  readonly onOpen: (entry: AgendaEntry) => void;
  /** Further links. */
  readonly children: ReactNode;
}

/** The button for the next step after a review, and a link that shows the score. */
export function ResultActions({ next, onOpen, children }: Props): ReactElement {
  const dispatch = useDispatch();
  const compareAddress = use(CompareAddress);
  const hasScore = useWhiteboard().subject.task.brief === undefined;
  const [isScoreShown, setScoreShown] = useState(false);
  return (
    <div className="result-actions">
      <Button
        variant="primary"
        size="large"
        onClick={() => (next ? onOpen(next) : dispatch.showFollowUp(0))}
      >
        {next ? `Go on with “${next.title}”` : "Defend your design"} <Icon name="next" />
      </Button>
      <div className="review-links">
        {hasScore && (
          <Button
            variant="link"
            aria-expanded={isScoreShown}
            onClick={() => setScoreShown(!isScoreShown)}
          >
            {isScoreShown ? "Hide score" : "Show score"}
          </Button>
        )}
        {children}
        {!next && compareAddress && (
          <a className={buttonClass({ variant: "link" })} href={`#${compareAddress}`}>
            Compare with ours
          </a>
        )}
        {!next && <ServiceKataLink />}
        <ReviewAction />
      </div>
      {isScoreShown && (
        <div ref={focus} tabIndex={-1}>
          <SheetResult />
        </div>
      )}
    </div>
  );
}

/** Focuses an element. Unlike `takeFocus`, it also scrolls the column to the element. */
function focus(element: HTMLElement | null): void {
  element?.focus();
}
