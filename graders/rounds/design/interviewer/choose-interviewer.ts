import type { Session } from "../session.ts";
import type { Interviewer } from "./interviewer.ts";
import { REACTIVE_INTERVIEWER } from "./reactive-interviewer.ts";
import { SCRIPTED_INTERVIEWER } from "./scripted-interviewer.ts";

export function interviewerOf(session: Session): Interviewer {
  return session.isReactive ? REACTIVE_INTERVIEWER : SCRIPTED_INTERVIEWER;
}
