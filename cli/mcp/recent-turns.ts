import { candidateText, type Session } from "../../graders/rounds/index.ts";

/** With the briefing, this stays under the size at which clients cut a result off. */
const MAX_CHARACTERS = 30_000;

/** The conversation so far, for an assistant that resumes the round in a new chat. */
export function recentTurns({ events }: Session): string {
  const text = events
    .flatMap((event) => {
      if (candidateText(event) !== "") return `Candidate: ${candidateText(event)}`;
      return event.kind === "turn" ? `Interviewer: ${event.text}` : [];
    })
    .join("\n");
  return text.length > MAX_CHARACTERS ? `…${text.slice(-MAX_CHARACTERS)}` : text;
}
