import { openEntry } from "../challenges/open-entry.ts";
import { itemHint } from "../challenges/pose-entry.ts";
import { hasHadHint } from "../posed-challenges.ts";
import { adviceOn } from "../probes/advice.ts";
import type { Session } from "../session.ts";
import type { SheetView } from "../sheet-view.ts";

/** The reply to a request for a hint about a name or a starting row. It does not count as help. */
export const NO_SETUP_HINT =
  "This is no test, so it needs no hint. Give the value that you had in mind when you wrote your statements.";

/** A hint at the current question, or else at the section. */
export function hintFor(session: Session, sheet: SheetView): string {
  const { system, section, hints, open, followUp } = session;
  if (open?.probe.entry !== undefined && !open.isPredicting) {
    // The second hint at a challenge is its answer.
    const hint = itemHint(openEntry(session, sheet)?.item);
    return hasHadHint(session) ? open.probe.worked || hint : hint;
  }
  if (open !== undefined) return open.probe.hint;
  if (followUp !== undefined)
    return `Think about this: ${followUp.listenFor[followUp.hints % followUp.listenFor.length]}.`;
  if (section.id === "highLevel" && sheet.isBlank("diagram")) return adviceOn("reading").hint;
  const watch = system.sections.find(({ id }) => id === section.id)?.watch ?? [];
  const hint = watch[hints % Math.max(1, watch.length)];
  return hint === undefined
    ? "There is no hint for this section."
    : `The interviewer is looking for: ${hint}.`;
}
