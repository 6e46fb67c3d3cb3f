import { z } from "zod";
import { playWorksheet } from "../../graders/worksheets/index.ts";
import {
  INCIDENT_EVENTS,
  MAX_EVENT_SECONDS,
  type Overrides,
  parseWorksheet,
  type PlayedIncident,
  statementOf,
  type System,
} from "../../graders/designs/index.ts";
import { refusal } from "../../graders/rounds/index.ts";
import { incidentTable } from "../ui/incident/incident-table.ts";
import { tracksOf } from "../ui/incident/incident-tracks.ts";
import { type NextSteps, obstacleText } from "../ui/incident/obstacle-text.ts";
import { OPEN_QUESTION_TEXTS, outcomeLines, policyText } from "../ui/incident/outcome-lines.ts";
import { bulletList, paragraphs } from "./tool.ts";

export const IncidentInput = z.strictObject({
  event: z
    .string()
    .max(100)
    .optional()
    .describe(
      `The ID of one of the problem's incidents, or one of ${INCIDENT_EVENTS.join(", ")}. Without it, the problem's own incidents are played`,
    ),
  box: z.string().max(100).optional().describe("The box that it strikes, if not the busiest"),
  seconds: z.int().min(1).max(MAX_EVENT_SECONDS).optional().describe("How long it lasts"),
  times: z
    .number()
    .min(0.01)
    .max(1000)
    .optional()
    .describe(
      "The traffic as a multiple of the peak. For reconnect, the share of the devices. For slow-provider, a multiple of its usual time",
    ),
  policy: z
    .string()
    .max(200)
    .optional()
    .describe("Settings to try on top of the design's policy, such as retries=3, shed=250ms"),
});

interface IncidentText {
  readonly text: string;
  readonly played: readonly PlayedIncident[];
}

/**
 * Describes how a design fares in the requested incidents, and why. It gives no hints.
 * @param seeWhatIsLeft what to do about a design that cannot be played yet
 * @throws KataError `tool-refused`
 */
export function incidentText(
  system: System,
  sheet: string,
  request: z.infer<typeof IncidentInput>,
  { seeWhatIsLeft, set }: { readonly seeWhatIsLeft: string; readonly set?: Overrides | undefined },
): IncidentText {
  const steps: NextSteps = {
    frontEnd: "assistant",
    seeWhatIsLeft,
    option: (name) => `\`${name}\``,
  };
  const playing = playWorksheet(system, parseWorksheet(sheet), request, set);
  if ("obstacle" in playing) {
    const { why, next } = obstacleText(playing.obstacle, steps);
    throw refusal(why, next);
  }
  const { played, skipped } = playing;
  const notes = skipped.map(
    ({ id, obstacle }) => `\`${id}\` was not played: ${obstacleText(obstacle, steps).why}.`,
  );
  return { played, text: paragraphs(...played.map(playedText), ...notes) };
}

function playedText(played: PlayedIncident): string {
  const { id, title, waitsFor, result } = played;
  const outcome = outcomeLines(result).map(({ mark, text }) =>
    mark === "bad" && result.limits !== undefined ? `${text} That misses the limit.` : text,
  );
  const table = incidentTable(result, tracksOf(result)).map((row) => row.join(" | "));
  return paragraphs(
    `${title ?? "A failure scenario without limits"} (\`${id}\`): ${statementOf(result.happens)}\n${policyText(played)}`,
    bulletList("Outcome:", outcome),
    waitsFor !== null && OPEN_QUESTION_TEXTS[waitsFor],
    `Cause: ${statementOf(result.cause)}`,
    table.join("\n"),
  );
}
