import { type ReactElement, useRef } from "react";
import { keepingPlaces } from "../layout/keep-places.ts";
import { IconButton } from "../../controls/icon.tsx";
import { useWhiteboard } from "../state/whiteboard.ts";
import { dialectOf } from "../text/dialect.ts";
import { canSwap, swapSteps } from "../text/move-step.ts";
import type { StepProps } from "./step-form.tsx";
import { useDispatch } from "../state/use-ui.ts";

export function MoveButtons({ diagram, index }: Omit<StepProps, "step">): ReactElement {
  const { sheet, subject, ui } = useWhiteboard();
  const dispatch = useDispatch();
  const root = useRef<HTMLSpanElement>(null);
  const dialect = dialectOf(subject?.task);
  const button = (way: "up" | "down", goal: number): ReactElement => {
    const upper = Math.min(index, goal);
    const move = (): void => {
      sheet.edit(keepingPlaces((text) => swapSteps(text, diagram, upper, dialect)));
      dispatch.selectStep(ui.step === index ? goal : undefined);
      // The focus goes along, so that Enter moves the same step again.
      const row = root.current?.closest("ol")?.children[goal];
      row?.querySelectorAll<HTMLElement>(".move-buttons button")[way === "up" ? 0 : 1]?.focus();
    };
    return (
      <IconButton
        icon={way}
        label={`Move step ${index + 1} ${way}`}
        onClick={canSwap(diagram, upper, dialect) ? move : undefined}
      />
    );
  };
  return (
    <span ref={root} className="move-buttons">
      {button("up", index - 1)}
      {button("down", index + 1)}
    </span>
  );
}
