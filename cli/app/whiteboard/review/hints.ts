import {
  type Agenda,
  biggestImprovement,
  type DesignTask,
  type Diagnostic,
  type ReportedFinding,
  inOwnWords,
  messageOf,
  NUDGE,
  remedyFor,
  statementOf,
} from "../../../../graders/designs/index.ts";
import type { Idea } from "../findings/idea-text.tsx";
import { KINDS } from "../layout/kinds.ts";
import type { Whiteboard } from "../state/whiteboard.ts";

const REQUIREMENTS = "Who uses this system, and what must never go wrong for them?";
const ESTIMATES =
  "Turn each daily figure into a rate. A day has about 100,000 seconds, and the peak is a few times the average.";

/** The hints for where the user is, from a nudge to the concrete idea. */
export function hintsFor(whiteboard: Whiteboard, { open, pinned, weakPart }: Agenda): Idea[] {
  const { ui, subject, run } = whiteboard;
  if (ui.stage === "scope") {
    const hasMissed = run?.report.estimates.rows.some((it) => it.answer !== "" && it.credit < 1);
    return hasMissed === true ? ideas(ESTIMATES) : ideas(REQUIREMENTS, ESTIMATES);
  }
  if (ui.stage === "defend")
    return ideas("Say what happens step by step, and then what your choice costs.");
  if (subject === undefined || run?.calculation === undefined) return [];

  const traces = open.filter((item) => item.kind === "trace");
  const trace = traces.find(({ request }) => request === ui.diagram) ?? traces[0];
  if (trace !== undefined && (ui.stage !== "review" || trace === open[0]))
    return ideas(
      `Walk through “${subject.task.requests[trace.request]?.label}”. Which box gets it, what must that box find out, and what must be remembered?`,
      trace.lack,
      stepIdea(subject.task, trace.request, trace.step),
    );
  const [item] = open;
  const [failure] = pinned;
  if (item !== undefined && (ui.stage === "review" || failure === undefined)) {
    if (ui.stage !== "review") return ideas("Your requests are traced. Review has a question.");
    if (item.ask !== undefined) return ideas(NUDGE, statementOf(item.says));
    const hint = item.kind === "tick" ? undefined : hintOf(item.says);
    return [{ idea: messageOf(item.says).why }, hint?.idea ? hint : { idea: NUDGE }].filter(
      hasIdea,
    );
  }
  if (ui.stage === "review" && weakPart === "estimates" && !pinned.some((it) => it.finding.isGate))
    return ideas(ESTIMATES);
  if (failure !== undefined)
    return [
      { idea: `${failure.headline}. Where on your board could that happen?` },
      ...findingHints(whiteboard, failure.finding),
    ];
  const { calculation } = run;
  const weakness = inOwnWords(calculation.blueprint, biggestImprovement(subject, calculation));
  return [
    { idea: "Nothing has broken so far. Which box would give way first with ten times the users?" },
    ...(weakness ? [{ ...hintOf(weakness), idea: statementOf(weakness) }] : []),
  ];
}

/** Why a finding happens, and then the idea that fixes it, computed for this design where that is possible. */
export function findingHints({ subject, run }: Whiteboard, finding: ReportedFinding): Idea[] {
  const computed = subject && run?.calculation && remedyFor(subject, run.calculation, finding);
  const [says, remedy] = inOwnWords(run?.calculation?.blueprint, [finding, computed] as const);
  const { idea, lesson } = hintOf(remedy ?? says);
  const cure = [remedy && statementOf(remedy), idea].filter(Boolean).join(" ");
  return [{ idea: statementOf(says) }, { idea: cure, lesson }].filter(hasIdea);
}

function hintOf(diagnostic: Diagnostic): Idea {
  const { hint, lesson } = messageOf(diagnostic);
  return { idea: hint, lesson };
}

function hasIdea({ idea }: Idea): boolean {
  return Boolean(idea);
}

function ideas(...texts: readonly string[]): Idea[] {
  return texts.map((idea) => ({ idea }));
}

/** What to put on the board for a step that a request lacks. */
function stepIdea({ data, requests }: DesignTask, request: string, step: string): string {
  const [verb = "", name = ""] = step.split(" ");
  const { neverWaitsFor = {}, mustFollow = [] } = requests[request] ?? {};
  if (step in neverWaitsFor)
    return mustFollow.includes(step)
      ? "The user must not wait for this, and a crash must not lose it. Feed a queue from the database, and let a worker do it."
      : "The user must not wait for this. Put it into a queue, and let a worker do it.";
  const kinds = data[name]?.needs?.kinds.map((kind) => KINDS[kind].name).join(" or ");
  switch (verb) {
    case "read":
    case "write":
      return `Add this data to a store${kinds ? ` (${kinds})` : ""}, with an arrow from a service. In Trace, click “${verb}” on its row.`;
    case "call":
      return "Add a provider, with an arrow from one of your servers. In Trace, click it.";
    case "visit":
      return "Add a provider, with an arrow from the client. In Trace, click it.";
    case "push":
      return "Draw an arrow from a server to the client that waits. In Trace, click that client.";
    case "hold":
      return "In the menu of the client's step, keep the connection open, or poll on a timer.";
    case "send":
      return "Add a queue, with a worker behind it, and trace the request through both.";
    default:
      return "Add a box for this work, and trace the request to it.";
  }
}
