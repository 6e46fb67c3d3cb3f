import { type ReactElement, type ReactNode, useDeferredValue, useMemo } from "react";
import { type Finding, statementOf, adviceOf } from "../../../../graders/designs/index.ts";
import { keepingPlaces } from "../layout/keep-places.ts";
import { useShowFinding } from "../state/use-show.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { keepFocus } from "../state/keep-in-view.ts";
import { findingTitle } from "./finding-title.ts";
import { Marked, withCode } from "./findings.tsx";
import { useDispatch } from "../state/use-ui.ts";

/** The findings of one box or step. Without `isOwn`, all of them, each with the way to its place. */
export function FindingList({
  isOwn,
}: {
  readonly isOwn?: (finding: Finding) => boolean;
}): ReactElement {
  const { run } = useWhiteboard();
  const show = useShowFinding();
  const findings = run?.findings.filter((it) => isOwn?.(it) ?? true) ?? [];
  // Several boxes often break one rule, whose advice is said once.
  const adviceAt = (finding: Finding): string =>
    findings.find(({ rule }) => rule === finding.rule) === finding ? adviceOf(finding, "app") : "";
  return (
    <ul className="findings">
      {findings.map((it, index) => (
        <Marked key={index} mark={it.isQuestion === true ? "warning" : it.isGate ? "bad" : "part"}>
          <b>{withCode(findingTitle(it))}</b>
          <p>
            {withCode(statementOf(it))}{" "}
            {isOwn === undefined && (
              <button type="button" className="link" onClick={() => show(it)}>
                Show
              </button>
            )}
          </p>
          {adviceAt(it) !== "" && <p className="soft">{withCode(adviceAt(it))}</p>}
          <RepairButton finding={it} />
        </Marked>
      ))}
    </ul>
  );
}

export function RepairButton({ finding }: { readonly finding: Finding }): ReactNode {
  const { sheet, run } = useWhiteboard();
  const dispatch = useDispatch();
  // Trying a repair grades the sheet again, which the new figures need not wait for.
  const isSettled = useDeferredValue<Finding | null>(finding, null) === finding;
  const repair = useMemo(
    () => (isSettled ? run?.repairOf(finding) : undefined),
    [isSettled, run, finding],
  );
  return (
    repair && (
      <button
        type="button"
        className="repair"
        onClick={({ currentTarget }) => {
          keepFocus(currentTarget);
          sheet.edit(keepingPlaces(() => repair.text));
          dispatch.setTracing(false);
        }}
      >
        {repair.label}
      </button>
    )
  );
}
