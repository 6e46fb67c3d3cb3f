import type { ReactElement } from "react";
import {
  adviceOf,
  lineAt,
  messageOf,
  type OpenItem,
  setupTargetOf,
} from "../../../../graders/designs/index.ts";
import { Button } from "../../../ui/parts/button.tsx";
import { withCode } from "../findings/findings.tsx";
import { useWhiteboard } from "../state/whiteboard.ts";
import type { StepEditing } from "./use-step-editing.ts";
import { ValueChoices } from "../watch/value-choices.tsx";
import { WrittenPart } from "./written-part.tsx";

interface Props {
  readonly points: readonly OpenItem[];
  readonly steps: StepEditing;
}

/** Everything that kata must know before it can run a test, each with the control that answers it. */
export function OpenPoints({ points, steps }: Props): ReactElement {
  const { board, sheet } = useWhiteboard();
  const quoteOf = (line: number): string =>
    board.diagrams.flatMap((it) => it.steps).find((it) => it.line === line)?.text ??
    lineAt(sheet.text, line).trim();
  return (
    <>
      <p>
        kata needs {points.length === 1 ? "one answer" : `${points.length} answers`} to run this
        test.
      </p>
      <ul className="open-points">
        {points.map((item) => (
          <li key={`${item.key} ${item.line}`} className="open-point">
            <h4>{withCode(messageOf(item.says).what)}</h4>
            {item.line !== undefined && item.says.rule !== "ask-start-value" && (
              <code translate="no">{quoteOf(item.line)}</code>
            )}
            {!steps.isEditing && <Answer item={item} steps={steps} />}
          </li>
        ))}
      </ul>
    </>
  );
}

function Answer({ item, steps }: { item: OpenItem; steps: StepEditing }): ReactElement {
  const { says, line } = item;
  const target = setupTargetOf(says);
  const choices = item.kind === "choose" ? item.question.choices : [];
  if (target || choices.length > 0) return <ValueChoices target={target} choices={choices} />;
  const isCondition = says.rule === "state-the-condition" || says.rule === "result-not-used";
  const text = (isCondition && messageOf(says).why) || adviceOf(says, "app");
  return (
    <>
      {text && <p>{withCode(text)}</p>}
      <Button size="small" onClick={() => steps.edit(line)}>
        {isCondition ? "State the condition" : "Edit the step"}
      </Button>
      {(says.rule === "table-not-in-model" || says.rule === "column-not-in-table") && (
        <WrittenPart part="dataModel" isFolded />
      )}
    </>
  );
}
