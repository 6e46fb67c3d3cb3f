import { type ReactElement, type ReactNode, use, useMemo } from "react";
import {
  type Challenge,
  inOwnWords,
  isClear,
  messageOf,
  type OpenItem,
  ourSheetLike,
  readSheet,
  remedyFor,
  statementOf,
  testedChallenge,
  unescaped,
} from "../../../../graders/designs/index.ts";
import { suggestChange, type SuggestedChange } from "../../../../graders/editor/index.ts";
import { withChallengeNote } from "../../../../graders/worksheets/index.ts";
import { Button } from "../../../ui/parts/button.tsx";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { leftChallenges } from "../../data/left-challenges.ts";
import { withCode } from "../findings/findings.tsx";
import { HasLessons, LessonLink } from "../findings/lesson-link.tsx";
import { stepIdea } from "../hints/hints.ts";
import { keepingPlaces } from "../layout/keep-places.ts";
import { CompareAddress, usePage } from "../state/page.ts";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard, type Whiteboard } from "../state/whiteboard.ts";
import { ChangeGroups } from "./change-groups.tsx";
import type { ChangeGroup } from "../../../ui/worksheet/step-change-lines.ts";
import { changeLines } from "./change-lines.ts";
import { partBehind } from "./written-part.tsx";
import { choiceText } from "./choice-text.ts";
import { useNextFailure } from "./use-next-failure.ts";

const PART_IDEAS = {
  dataModel:
    "A table lists what you store. `pk` marks the columns that identify a row, and an `index` finds rows by other columns.",
  api: "An operation says what the client sends, and after the arrow what comes back.",
  estimates: "Divide each daily total by 100,000 to get a rate per second.",
};

/** A glossary. The help panel shows the definition of each term that it uses. */
const TERMS = {
  Shard: "one part of the data, on machines of its own.",
  Replica: "a machine with a copy of the same data.",
  Redis: "a fast store that keeps its data in memory.",
  Kafka: "a queue that keeps its messages on disk.",
  Cache: "a fast copy of data that is stored elsewhere.",
  Queue: "a list of messages that wait to be processed.",
  Worker: "a server that does background work.",
  Cursor: "the position of the last item, from which the next page starts.",
  Miss: "the cache does not have the entry.",
  TTL: "time to live, after which an entry expires.",
  Ack: "a worker tells the queue that a message is done.",
  Async: "the caller does not wait for the result.",
};

const MAX_UNFOLDED_LINES = 7;

interface Props {
  readonly guide: Challenge | undefined;
  readonly item: OpenItem;
}

/** The help shown for "I don't know": the named technique, the change to this board, and where to read more. */
export function ChallengeHelp({ guide, item }: Props): ReactElement {
  const { slug } = usePage().system;
  const whiteboard = useWhiteboard();
  const { sheet, subject } = whiteboard;
  const change = useMemo(
    () => subject && suggestChange(subject, sheet.text, item),
    [subject, sheet.text, item],
  );
  const nextFailure = useNextFailure(guide?.id, change?.changedSheet);
  // For an unhandled scenario, show the challenge's explanation, which describes the reference design's steps.
  const isScenario = guide !== undefined && item.findings[0]?.rule === "scenario-not-handled";
  const isOurs =
    guide !== undefined && (isScenario || change === undefined || change.borrows === "steps");
  const idea = item.kind === "trace" || isScenario ? undefined : change?.technique;
  const part = item.kind === "write" ? item.part : partBehind(whiteboard, item);
  const advice =
    idea?.meaning ||
    (isOurs && guide.explanation) ||
    adviceOn(whiteboard, item) ||
    (part && PART_IDEAS[part]);
  const groups = useMemo(
    () => (subject && change ? changeLines(subject, sheet.text, change.changedSheet) : []),
    [subject, sheet.text, change],
  );
  const lines = groups.flatMap((it) => it.lines);
  const shown = [advice, ...lines.map(({ text }) => text)].join(" ");
  const terms = Object.entries(TERMS).filter(
    ([term]) => term !== idea?.name && new RegExp(`\\b${term}(?:e?s|ed)?\\b`, "i").test(shown),
  );
  const isReading = item.kind === "choose" && item.answerBy === "reading";
  const isTest = item.findings.some(({ check }) => testedChallenge(check) !== undefined);
  // Link to the walk-through only from the user's own design, since no other board has a URL to return to.
  const stage = use(HasLessons) && use(CompareAddress) !== undefined && guide?.stage;
  return (
    <section className="challenge-help" aria-label="Help" aria-live="polite">
      {idea && <h4 className="technique">{idea.name}</h4>}
      {advice && <p>{withCode(advice)}</p>}
      {change && <h5>{isReading ? "If no answer below fits" : "On your board"}</h5>}
      {change ? (
        <ChangeToMake item={item} change={change} groups={groups} />
      ) : (
        !advice && <p>kata has no change to suggest. Answer below for the design that you mean.</p>
      )}
      {nextFailure && (
        <p>
          <b>This fixes one problem. The test then fails on the next:</b> {withCode(nextFailure)}.
        </p>
      )}
      {!change && isTest && guide && !subject.task.brief && (
        <OurStatements requests={guide.requests} />
      )}
      {terms.map(([term, meaning]) => (
        <small key={term}>
          <b>{term}</b>: {meaning}
        </small>
      ))}
      <div onClick={() => guide && leftChallenges.set(slug, guide.id)}>
        {stage ? (
          <a href={`#${ADDRESS.answerPart(slug, stage)}`}>See it in the walk-through</a>
        ) : (
          <LessonLink lesson={guide?.lesson ?? messageOf(item.says).lesson} />
        )}
      </div>
    </section>
  );
}

/** The reference design's steps, for a test that no change to the user's own steps passes. */
function OurStatements({ requests }: { readonly requests: readonly string[] }): ReactNode {
  const { subject, sheet } = useWhiteboard();
  const { front, rows } = readSheet(sheet.text).worksheet;
  if (front === undefined) return undefined;
  const { diagrams, boxes } = readSheet(ourSheetLike(subject, front, rows)).board;
  const edges = boxes.filter(({ kind }) => ["client", "gateway", "balancer"].includes(kind));
  return diagrams
    .filter(({ id }) => requests.includes(id))
    .map(({ id, steps }) => (
      <div key={id}>
        <h5>“{subject.task.requests[id]?.label}” in our design, with our names</h5>
        <pre translate="no">
          {steps
            .filter(({ from, isReply }) => !isReply && edges.every(({ name }) => name !== from))
            .map(({ text }) => unescaped(text))
            .join("\n\n")}
        </pre>
      </div>
    ));
}

interface ChangeProps {
  readonly item: OpenItem;
  readonly change: SuggestedChange;
  readonly groups: readonly ChangeGroup[];
}

/** Lists the steps of a suggested change, with the button that applies it. */
function ChangeToMake({ item, change, groups }: ChangeProps): ReactNode {
  const { sheet, subject, run } = useWhiteboard();
  const dispatch = useDispatch();
  if (
    change.choice &&
    item.kind === "choose" &&
    item.answerBy === "setting" &&
    item.says.rule !== "ask-partition-keys"
  )
    return <p>This works: {withCode(choiceText(item.question, change.choice))}</p>;
  const lines = groups.flatMap((it) => it.lines);
  const requests = groups.map(({ request }) => request?.id);
  // Steps copied from the reference design also solve the requests' other open challenges, so record help for them.
  const changedSheet = (): string => {
    let text = change.changedSheet;
    for (const result of run?.report.design.challenges ?? []) {
      const { id, withHelp } = result;
      const guide = subject?.task.challenges?.find((it) => it.id === id);
      const isSolved =
        change.borrows === "steps" && guide?.requests.some((it) => requests.includes(it));
      if (isSolved && !isClear(result) && !withHelp) text = withChallengeNote(text, `help ${id}`);
    }
    return text;
  };
  const makeChange = (): void => {
    sheet.restore(keepingPlaces(changedSheet)(sheet.text));
    dispatch.closeEditor();
  };
  const list = <ChangeGroups groups={groups} />;
  return (
    <>
      {change.borrows === "steps" && (
        <p>This takes whole steps from our design, and can replace yours.</p>
      )}
      {lines.length > MAX_UNFOLDED_LINES ? (
        <details>
          <summary>Show the {lines.length} changes</summary>
          {list}
        </details>
      ) : (
        list
      )}
      <Button onClick={makeChange}>Make this change</Button>
    </>
  );
}

/** Advice on how to resolve an item, specific to this design where possible. */
function adviceOn({ subject, run }: Whiteboard, item: OpenItem): string {
  if (run?.calculation === undefined) return "";
  if (item.kind === "trace") return stepIdea(subject.task, item.request, item.step);
  const finding = item.failure?.finding;
  const remedy = finding && remedyFor(subject, run.calculation, finding);
  const says = inOwnWords(run.calculation.blueprint, remedy ?? finding ?? item.says);
  const { hint, why } = messageOf(says);
  // Skip a hint that quotes the worksheet's notation, which the board does not show.
  const isForBoard = hint !== undefined && !/\[|\w=|->>/.test(hint);
  return isForBoard ? hint : finding ? statementOf(says) : (why ?? "");
}
