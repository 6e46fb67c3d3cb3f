import { type ReactElement, type ReactNode, useRef, useState } from "react";
import {
  changeStep,
  type DesignTask,
  type Diagram,
  isAccess,
  type MessagePart,
  parseMessage,
  type Step,
} from "../../../../graders/designs/index.ts";
import { IconButton } from "../../controls/icon.tsx";
import { useWhiteboard } from "../state/whiteboard.ts";
import { removePart, setAttribute } from "../text/edit-message.ts";
import { AttributeEditor } from "./attribute-editor.tsx";
import { attributesFor, meaningOf, topicOf } from "./attribute-words.ts";
import { keepFocus } from "../state/keep-in-view.ts";
import { endsOf, typedParts } from "../text/typed-parts.ts";
import { useDispatch } from "../state/use-ui.ts";

interface DetailsProps {
  readonly task: DesignTask;
  readonly diagram: Diagram;
  readonly step: Step;
  readonly isSelected: boolean;
}

/** What a typed step says, in plain words. The selected step can be given more. */
export function StepDetails(props: DetailsProps): ReactElement {
  const { task, step, isSelected } = props;
  const { board } = useWhiteboard();
  const dispatch = useDispatch();
  const { parts } = parseMessage(step.text);
  const menu = { from: step.from, to: step.to, part: parts.length };
  return (
    <div className="step-details">
      {parts.map((part, at) => (
        <Part key={`${at} ${part.words}`} {...props} {...part} part={at} />
      ))}
      {isSelected && isAccess(typedParts(board, task, step)[0]?.operation) && (
        <button type="button" className="link" onClick={() => dispatch.askAboutStep(menu)}>
          Add a write to the same transaction
        </button>
      )}
    </div>
  );
}

function Part({
  isSelected,
  words,
  pairs = [],
  ...place
}: DetailsProps & MessagePart & { readonly part: number }): ReactNode {
  const { task, diagram, step, part } = place;
  const { sheet, board } = useWhiteboard();
  const dispatch = useDispatch();
  const [open, setOpen] = useState<string>();
  const root = useRef<HTMLDivElement>(null);
  const [ends, all] = [endsOf(board, step), typedParts(board, task, step)];
  const own = isSelected && !step.isReply ? all.find((it) => it.part === part) : undefined;
  if (own === undefined && pairs.length === 0) return undefined;
  const close = (): void => {
    keepFocus(root.current);
    setOpen(undefined);
  };
  const write = (text: string): void => {
    sheet.edit((it) => changeStep(it, diagram, step, { text }));
    close();
  };
  const offered = (own && ends ? attributesFor(task, ends, own) : []).filter(
    (name) => !pairs.some(([it]) => it === name),
  );
  return (
    <div ref={root}>
      {all.length > 1 && <code>{words}</code>}
      {pairs.map(([name, value], at) => (
        <div key={at} className="answer">
          <button
            type="button"
            title="Change this answer"
            aria-expanded={open === name}
            onClick={() => setOpen(open === name ? undefined : name)}
          >
            <small>{topicOf(task, name)}</small> {meaningOf(task, name, value)}
          </button>
          <IconButton
            icon="remove"
            label={`Remove: ${topicOf(task, name)}`}
            onClick={() => write(setAttribute(step.text, part, name, undefined))}
          />
        </div>
      ))}
      {own !== undefined && (
        <div className="data-row">
          {offered.length > 0 && (
            <select
              aria-label={`Add a detail to ${words || "this step"}`}
              value={offered.find((it) => it === open) ?? ""}
              onChange={({ target }) => setOpen(target.value || undefined)}
            >
              <option value="">Add a detail…</option>
              {offered.map((name) => (
                <option key={name} value={name}>
                  {topicOf(task, name)}
                </option>
              ))}
            </select>
          )}
          <button
            type="button"
            onClick={() => dispatch.askAboutStep({ from: step.from, to: step.to, part })}
          >
            Change step
          </button>
          {all.length > 1 && (
            <IconButton
              icon="remove"
              label={`Remove ${words}`}
              onClick={() => write(removePart(step.text, part))}
            />
          )}
        </div>
      )}
      {open !== undefined && (
        <AttributeEditor
          key={open}
          {...place}
          name={open}
          onPick={(value) => write(setAttribute(step.text, part, open, value))}
          onCancel={close}
        />
      )}
    </div>
  );
}
