import { use } from "react";
import type { Session } from "../../../../graders/rounds/index.ts";
import { RoundContext } from "./use-round.ts";

/** The running session, if kata's own interviewer leads it and so controls what the candidate sees. */
export function useWithholdingSession(): Session | undefined {
  const session = use(RoundContext)?.live?.session;
  return session?.isReactive === true && !session.isDone ? session : undefined;
}
