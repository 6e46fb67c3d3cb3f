import type { ReactElement, ReactNode } from "react";
import { isOpenPoint, type OpenItem } from "../../../../graders/designs/index.ts";
import { Button } from "../../../ui/parts/button.tsx";
import { withCode } from "../findings/findings.tsx";
import { useWhiteboard } from "../state/whiteboard.ts";
import { OpenPoints } from "./open-points.tsx";
import { usePrompt } from "./use-prompt.tsx";
import type { StepEditing } from "./use-step-editing.ts";

interface Props {
  readonly item: OpenItem;
  /** The items that are open with it. A test's open points among them are shown together. */
  readonly items?: readonly OpenItem[];
  readonly steps: StepEditing;
  /** Whether help is shown, which already says what is wrong with a step. */
  readonly isBrief?: boolean;
  /** Further buttons. */
  readonly children?: ReactNode;
}

/** Describes an open problem or question, with the control that resolves it. */
export function ItemPrompt({
  item,
  items = [item],
  steps,
  isBrief,
  children,
}: Props): ReactElement {
  const { context, title, summary, text, form, action, otherAction } = usePrompt(item, steps);
  const { board } = useWhiteboard();
  const used = board.diagrams.flatMap((it) => it.steps).flatMap(({ from, to }) => [from, to]);
  const unused = board.boxes.findLast(
    ({ name, kind }) => kind !== "client" && !used.includes(name),
  );
  if (isOpenPoint(item))
    return (
      <>
        <OpenPoints points={items.filter(isOpenPoint)} steps={steps} />
        <div className="review-actions">{children}</div>
      </>
    );
  const words = summary ?? (
    <>
      {context && !isBrief && <p>{withCode(context)}</p>}
      {(form || !isBrief) && <h4>{withCode(title)}</h4>}
      {text && !isBrief && <p>{withCode(text)}</p>}
    </>
  );
  // Hide the controls while the editor is open, because they apply to the graded design, not the edited one.
  if (steps.isEditing) return words;
  return (
    <>
      {words}
      {unused && item.kind === "failure" && (
        <p>
          <b>No step uses {unused.name} yet, so it changes nothing.</b>
        </p>
      )}
      {form}
      <div className="review-actions">
        {action && (
          <Button variant="primary" onClick={action[1]}>
            {action[0]}
          </Button>
        )}
        {otherAction && <Button onClick={otherAction[1]}>{otherAction[0]}</Button>}
        {children}
      </div>
    </>
  );
}
