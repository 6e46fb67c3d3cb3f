import { askAgain, type Failure, isAboutSize } from "../../../../graders/designs/index.ts";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { findingHints } from "./hints.ts";
import { tickItem, writeItem } from "./use-agenda.ts";
import type { Asking } from "./use-asking.ts";
import { useRedraw } from "./use-show.ts";

/** "Fix it" asks the question again whose answer has failed, or else opens what the user has to change. It names no repair. */
export function useFix({ hold }: Asking): (failure: Failure) => void {
  const whiteboard = useWhiteboard();
  const { subject, sheet } = whiteboard;
  const dispatch = useDispatch();
  const redraw = useRedraw();
  return ({ finding, place, line, headline, sentence }) => {
    const { check, rule, params, lacksFieldOf } = finding;
    const isOperation = subject?.system.operations.some(({ id }) => id === lacksFieldOf) === true;
    const part = lacksFieldOf === undefined ? finding.part : isOperation ? "api" : "dataModel";
    const fixing = { headline, text: sentence, hints: findingHints(whiteboard, finding) };
    // Only Review shows the load that a size or a key must suit.
    if (place.box !== undefined && (isAboutSize(finding) || check === "shardKeys"))
      return dispatch.selectBox(place.box);
    const question =
      rule === "wrong-answer" && !params.isAtStep
        ? tickItem(check.replace("question.", ""))
        : subject && askAgain(subject, sheet.text, finding);
    if (question !== undefined) hold(question, fixing);
    else if (part !== undefined) hold({ ...writeItem(part), ask: sentence }, fixing);
    else redraw(fixing, { ...finding, line });
  };
}
