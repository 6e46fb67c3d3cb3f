import { LETTERS } from "../../../designs/task/option-letters.ts";
import { lastPlaced } from "../hearing/place-entries.ts";
import { unfinishedMessage } from "../hearing/unfinished-message.ts";
import type { SectionId } from "../plan-sections.ts";
import type { OpenProbe, Session } from "../session.ts";
import { titleOf } from "../speech.ts";
import { currentOffers } from "./offered-questions.ts";

/** Whose turn it is, and how to go on. The terminal and the page show the same. */
export interface Floor {
  readonly whose: "Your turn" | "Your assistant's turn" | "Paused";
  readonly task: string;
  /** What `ready` does now: a button's label, and a sentence for the terminal. Absent if it is of no use. */
  readonly ready?: { readonly label: string; readonly typed: string } | undefined;
  /** Whether a question is open, which `pass` would leave. */
  readonly canPass: boolean;
  /** Whether the interviewer has just written something on the sheet. */
  readonly canUndo: boolean;
  /** The answers to choose from. Picking one says it. */
  readonly answers: readonly string[];
  /** The questions that the interviewer has offered to answer. */
  readonly offers: readonly string[];
}

type Turn = Pick<Floor, "task" | "ready"> & Partial<Floor>;

const TASKS: Readonly<Record<SectionId, string>> = {
  requirements: "Propose a scope, and ask what you need to know.",
  estimates: "Those are all the estimates that I need.",
  dataModel: "Tell me your tables, like `notes(id pk, userId, body)`, or write them on your sheet.",
  api: "Tell me your operations, like `POST /notes {body} -> 201 {id}`, or write them on your sheet.",
  highLevel: "Draw your boxes, and trace each required request through them.",
  deepDive: "Improve your design, or take my next question.",
  bottlenecks: "Improve your design, or take my next question.",
  wrapUp: "Sum up your design, and say what you would do next.",
};
const NEXT_QUESTION = {
  label: "Ready for the next question",
  typed: "Type ready for the next question.",
};

export function floorOf(session: Session): Floor {
  const { events } = session;
  const since = events.findLastIndex(({ kind }) => ["note", "question", "section"].includes(kind));
  const wasPlaced = events.slice(since + 1).some(({ kind }) => kind === "placed");
  return {
    whose: "Your turn",
    canPass: false,
    canUndo: wasPlaced && events.at(-1)?.kind !== "unplaced" && lastPlaced(session) !== undefined,
    answers: [],
    offers: currentOffers(session),
    ...turnOf(session),
  };
}

function turnOf(session: Session): Turn {
  const { open, followUp, isPaused, isAssisted, isTesting, events } = session;
  if (isPaused) return { whose: "Paused", task: "The clock stands still until you resume." };
  if (isAssisted) {
    const last = events.findLast((it) => it.kind === "turn");
    return last?.speaker === "interviewer"
      ? { task: "Answer in your assistant's chat." }
      : {
          whose: "Your assistant's turn",
          task: "Its next question will appear here and in its chat.",
        };
  }
  if (unfinishedMessage(session) !== undefined)
    return { task: "Go on, and close the bracket when you have finished." };
  if (open !== undefined) return { canPass: true, ...questionTurn(open) };
  if (followUp?.isAnswered === false) return { canPass: true, task: "Answer in your own words." };
  const task = TASKS[session.section.id];
  return { task, ready: isTesting ? NEXT_QUESTION : nextSection(session) };
}

function questionTurn({ probe, isPredicting, isAnswered }: OpenProbe): Turn {
  const { topic, options = [], choices = [], key } = probe;
  if (isPredicting)
    return {
      task: choices.length > 0 ? "Pick the box that you expect." : "Say what you expect to happen.",
      answers: choices,
      canPass: false,
      ready: { label: "Show me", typed: "Type ready to be shown." },
    };
  if (options.length > 0)
    return {
      task: "Pick one answer.",
      answers: options.map((text, at) => `${LETTERS[at]}. ${text}`),
    };
  if (topic === "estimate") return { task: "Give a rough figure with its unit." };
  if (topic === "talk")
    return isAnswered
      ? { task: "Add to your answer if you like.", canPass: false, ready: NEXT_QUESTION }
      : { task: "Answer in your own words." };
  return {
    task: key.startsWith("sizes")
      ? "Tell me here, or enter it in your design."
      : "Change your design. I check each change within a few seconds.",
    ready: { label: "Ready: check my change", typed: "Type ready to have it checked." },
  };
}

function nextSection({ plan, current, section }: Session): Floor["ready"] {
  const next = plan[current + 1];
  if (next === undefined)
    return { label: "Ready: end the interview", typed: "Type ready to end the interview." };
  if (section.id === "highLevel")
    return { label: "Ready: look at my design", typed: "Type ready when I should look at it." };
  const title = titleOf(next.id);
  return { label: `Ready: go on to ${title}`, typed: `Type ready to go on to ${title}.` };
}
