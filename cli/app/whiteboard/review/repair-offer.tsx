import { type ReactElement, type ReactNode, useDeferredValue, useMemo, useState } from "react";
import {
  countRepair,
  type ReportedFinding,
  isAboutSize,
  type Repair,
} from "../../../../graders/designs/index.ts";
import { keepingPlaces } from "../layout/keep-places.ts";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { Arithmetic } from "./arithmetic.tsx";

/** kata's repair of a finding, which it shows only after the user's own try. */
export function RepairOffer({ finding }: { readonly finding: ReportedFinding }): ReactNode {
  const { sheet, run, ui } = useWhiteboard();
  const dispatch = useDispatch();
  const [idea, setIdea] = useState("");
  const boxId = sheet.boxIds.get(finding.box ?? "") ?? "";
  const isSize = isAboutSize(finding);
  const mayOffer = !isSize || ui.typedSizes.includes(boxId);
  // Trying a repair grades the sheet again, which the new figures need not wait for.
  const isSettled = useDeferredValue<ReportedFinding | null>(finding, null) === finding;
  const repair = useMemo(
    () => (isSettled && mayOffer ? run?.repairOf(finding) : undefined),
    [isSettled, mayOffer, run, finding],
  );
  if (repair === undefined) return undefined;
  const key = `${boxId} ${repair.label}`;
  if (ui.shownRepairs.includes(key)) return <ShownRepair repair={repair} idea={idea} />;
  return (
    <form
      className="review-repair"
      onSubmit={(event) => {
        event.preventDefault();
        keepFocus(event.currentTarget);
        // Seeing a repair is the help, whether the user then clicks it or types it.
        sheet.edit(countRepair);
        dispatch.showRepair(key);
      }}
    >
      {!isSize && (
        <input
          type="text"
          autoComplete="off"
          aria-label="What would you change?"
          placeholder="What would you change?"
          value={idea}
          onChange={({ target }) => setIdea(target.value)}
        />
      )}
      <button type="submit" disabled={!isSize && idea.trim() === ""}>
        {isSize ? "Show kata's size" : "Compare with kata's repair"}
      </button>
      <span className="soft">Your result will say that kata helped.</span>
    </form>
  );
}

function ShownRepair({
  repair,
  idea,
}: {
  readonly repair: Repair;
  readonly idea: string;
}): ReactElement {
  const { sheet } = useWhiteboard();
  const { label, reason, arithmetic } = repair;
  return (
    <div role="status">
      {idea !== "" && <p className="soft">Your idea: {idea}</p>}
      {arithmetic === undefined ? (
        <p>
          <b>{label}.</b> {reason}
        </p>
      ) : (
        <Arithmetic rows={arithmetic} />
      )}
      <button
        type="button"
        onClick={({ currentTarget }) => {
          keepFocus(currentTarget);
          sheet.edit(keepingPlaces(() => repair.text));
        }}
      >
        {label}
      </button>
    </div>
  );
}

/** A control that is about to vanish leaves the focus with its card. */
function keepFocus(control: HTMLElement): void {
  control.closest("section")?.querySelector("h2")?.focus({ preventScroll: true });
}
