import {
  amountsOf,
  assumptionValues,
  coreOperations,
  keyEstimates,
  operationList,
  providersIn,
  type System,
  withFigures,
} from "../../graders/designs/index.ts";
import { type Level, scopeRequests, taskQuestions } from "../../graders/rounds/index.ts";
import { REFERENCE_TOPICS } from "./reference-topics.ts";
import type { Round } from "./round.ts";
import { bulletList, paragraphs } from "./tool.ts";

const CANDIDATE_LEADS =
  "The candidate leads: they state the requirements and each request's guarantees. Add only one that is missing, as a product requirement, and never read out the list.";

const REGIONS = "There are several regions: look up `limits`";

const MANNERS: Readonly<Record<Level, string>> = {
  mid: "Expect a working design and sound basics. You may name the next topic when the candidate stalls. Before they trace a request, say what it must guarantee.",
  senior: `${CANDIDATE_LEADS} Ask for the cost of each major choice, and go deep in one component.`,
  staff: `${CANDIDATE_LEADS} Ask what would change a decision, and how the design is rolled out and run.`,
};

/** The interviewer's briefing on the problem. It gives no answer, and does not say which choices are correct. */
export function briefing(round: Round): string {
  const { session, sheet } = round;
  const { system, setup } = session;
  const topics = [
    ...Object.values(system.assumptions).map(({ label }) => label),
    ...system.clarifications.map(({ ask }) => ask),
  ];
  const reference = Object.entries(REFERENCE_TOPICS).map(([name, about]) => `${name} (${about})`);
  return paragraphs(
    `# ${system.title}: ${setup.minutes} minutes, ${setup.level} interview`,
    MANNERS[setup.level],
    `The problem: ${system.prompt}`,
    bulletList(
      "Estimates to ask for once the requirements are settled. A rate is an average unless it says peak:",
      keyEstimates(system).map((id) => `${id}: ${system.estimates[id]?.label}`),
    ),
    bulletList("Requests to trace:", requestLines(round)),
    bulletList("Steps for this problem:", [
      ...specialSteps(system),
      ...(system.design?.regions ? [REGIONS] : []),
    ]),
    `The API must cover, in its paths or names: ${operationList(coreOperations(system))}.`,
    bulletList(
      "Questions that next_question will bring up. Until then, keep them to yourself. If the candidate says every part of a choice unasked, draw it under `answers`:",
      taskQuestions(session, sheet.text).map(({ id, ask, choices }) =>
        [`${id}: ${ask}`, ...choices.map((it) => `(${it.id}) ${it.meaning}`)].join(" "),
      ),
    ),
    `Topics for look_up: ${topics.join(" | ")}`,
    `For your own use, look_up also has: ${reference.join(", ")}.`,
  );
}

/** One line per request. An optional request has only its label, since most interviews never reach it. */
function requestLines({ session: { system, overrides } }: Round): string[] {
  const core = scopeRequests(system);
  const amounts = amountsOf(system, assumptionValues(system, overrides));
  return Object.entries(system.design?.requests ?? {}).map(([id, { label, task }]) =>
    core.includes(id)
      ? `${id}: ${label}. ${withFigures(task, system, amounts)}`
      : `${id}: ${label} (optional)`,
  );
}

/**
 * Lists the steps specific to this problem: provider calls and work. It omits the data, since an assistant would use
 * our names for it instead of the candidate's.
 */
export function specialSteps({ design: task }: System): string[] {
  if (task === undefined) return [];
  const lines: string[] = [];
  for (const [name, { label = "the provider" }] of providersIn(task))
    lines.push(`\`${name === "provider" ? "call" : `call ${name}`}\` reaches ${label}`);
  for (const [id, { label }] of Object.entries(task.work))
    lines.push(`\`Worker->>Worker: work ${id}\` ${label}`);
  return lines;
}
