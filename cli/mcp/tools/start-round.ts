import { z } from "zod";
import { DEFAULT_MINUTES } from "../../../graders/records/index.ts";
import {
  candidateText,
  changeText,
  LENGTHS,
  LEVELS,
  refusal,
  revisionOf,
  type Session,
} from "../../../graders/rounds/index.ts";
import type { NewRound } from "../../workspace/api/rounds.ts";
import type { Workspace } from "../../workspace/api/workspace.ts";
import { briefing } from "../briefing.ts";
import { designText } from "../../workspace/designs/design-text.ts";
import { drawingGuide } from "../drawing-guide.ts";
import { findSlug } from "../find-slug.ts";
import { questionText } from "../question-text.ts";
import { roleRules } from "../role-rules.ts";
import { blankLine, clockLine } from "../round-status.ts";
import { Round } from "../round.ts";
import { defineTool, paragraphs } from "../tool.ts";

const Input = z.strictObject({
  system: z.string().max(100).optional().describe("Such as twitter. By default, kata chooses"),
  level: z.enum(LEVELS).optional().describe("Seniority; by default, the user's own"),
  minutes: z
    .int()
    .min(Math.min(...LENGTHS))
    .max(Math.max(...LENGTHS))
    .refine((it) => LENGTHS.some((length) => length === it), `use one of ${LENGTHS.join(", ")}`)
    .optional()
    .describe(`One of ${LENGTHS.join(", ")}. By default, ${DEFAULT_MINUTES.design}`),
});

/**
 * Maximum length of the transcript. Together with the briefing, it stays under the size at which clients truncate a
 * result.
 */
const MAX_CHARACTERS = 30_000;

export const START_ROUND = defineTool({
  name: "start_round",
  title: "Start or resume an interview",
  description:
    "Starts or resumes a timed system-design interview, with you as the interviewer. Returns your rules and the problem.",
  input: Input,
  isReadOnly: false,
  async run(call, input) {
    const { id, isEmpty } = await findOrStart(call.workspace, input);
    const round = await Round.read(call, id);
    const { session, sheet } = round;
    if (session.isDone)
      throw refusal(
        "the last interview has ended, but is not recorded yet",
        "Call finish_round first.",
      );
    if (!session.isReactive)
      throw refusal(
        "the interview under way has a human interviewer",
        "The user continues it with: kata mock",
      );
    const isNew = session.events.length === 1;
    await round.log([{ kind: "handover", to: "assistant" }]);
    return paragraphs(
      roleRules("interviewer"),
      // States the revision early, because the board itself comes after the first block.
      `The board is at revision ${revisionOf(sheet.text)}. The candidate can watch and edit it by running \`kata open ${session.system.slug}/round\` in their practice folder.`,
      briefing(round),
      drawingGuide(),
      isNew ? "# The interview begins" : "# The interview resumes",
      !isEmpty && recentTurns(session),
      !isEmpty && boardText(round),
      statusText(round),
    );
  },
});

/** What is left to do, and the time for it. */
export function statusText(round: Round): string {
  const { session } = round;
  return paragraphs(blankLine(round), session.open && questionText(round), clockLine(session));
}

export function boardText({ session, sheet }: Round): string {
  return paragraphs(
    session.change && `A requirement has changed: ${changeText(session)}`,
    `The board, at revision ${revisionOf(sheet.text)}:`,
    designText(session.system, sheet.text),
  );
}

async function findOrStart(
  workspace: Workspace,
  input: z.infer<typeof Input>,
): Promise<{ id: string; isEmpty: boolean }> {
  const { rounds, designs } = workspace;
  const { open, suggestedLevel } = await rounds.overview();
  const systems = await designs.list();
  const named = findSlug(input.system ?? "", systems);
  if (open !== undefined) {
    if (open.format === "design" && (named || open.task) === open.task)
      return { id: open.id, isEmpty: false };
    throw refusal(
      `a ${open.format} mock interview on ${open.task} is under way`,
      `${open.format === "design" ? "To resume it, call start_round without arguments." : "The user ends it with `kata mock --done`."} Only the user can abandon it: kata mock --drop`,
    );
  }
  const { level = suggestedLevel, minutes = DEFAULT_MINUTES.design } = input;
  const system = named || (await rounds.suggest({ level, minutes }));
  const known = systems.map(({ slug }) => slug);
  if (!known.includes(system))
    throw refusal(`there is no design problem "${system}"`, `Use one of: ${known.join(", ")}.`);
  return { id: await startRound(workspace, { system, level, minutes }), isEmpty: true };
}

/** Starts a mock interview that an assistant can draw in, and returns its ID. */
export async function startRound({ rounds }: Workspace, setup: NewRound): Promise<string> {
  return (await rounds.start(setup)).id;
}

/** The conversation so far, for an assistant that resumes the round in a new chat. */
function recentTurns({ events }: Session): string {
  const text = events
    .flatMap((event) => {
      if (candidateText(event) !== "") return `Candidate: ${candidateText(event)}`;
      return event.kind === "turn" ? `Interviewer: ${event.text}` : [];
    })
    .join("\n");
  return text.length > MAX_CHARACTERS ? `…${text.slice(-MAX_CHARACTERS)}` : text;
}
