import type { System } from "../../designs/task/system.ts";
import type { SessionEvent } from "./session-event.ts";
import { Session } from "./session.ts";

/** Rebuilds a session from its log. */
export function resumeSession(
  system: System,
  [started, ...rest]: readonly [SessionEvent & { readonly kind: "started" }, ...SessionEvent[]],
): Session {
  const session = new Session(system, started);
  for (const event of rest) session.apply(event);
  return session;
}
