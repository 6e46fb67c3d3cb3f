import { type ReactElement, useState } from "react";
import {
  type Choice,
  readSheet,
  setupEdits,
  withEdits,
} from "../../../../graders/designs/index.ts";
import { Button } from "../../../ui/parts/button.tsx";
import { takeFocus } from "../../controls/take-focus.ts";
import { useWhiteboard } from "../state/whiteboard.ts";

type Target = Parameters<typeof setupEdits>[2];

interface Props {
  /** What a typed value is written for. Without it, there are only the choices. */
  readonly target: Target | undefined;
  readonly choices: readonly Choice[];
  readonly onDone?: () => void;
}

/** The answers to an open point, such as a starting value. One click writes an answer into the worksheet. */
export function ValueChoices({ target, choices, onDone }: Props): ReactElement {
  const { sheet, subject } = useWhiteboard();
  const [typed, setTyped] = useState<string>();
  const write = (edits: Choice["edits"]): void => {
    sheet.edit((text) => withEdits(text, edits));
    onDone?.();
  };
  return (
    <form
      className="value-choices"
      onSubmit={(event) => {
        event.preventDefault();
        const { worksheet } = readSheet(sheet.text);
        if (target && typed) write(setupEdits(subject, worksheet, target, typed));
      }}
    >
      {choices.map(({ answer, meaning, edits }) => (
        <Button key={answer} size="small" onClick={() => write(edits)}>
          <code translate="no">{answer}</code> {meaning && <small>{meaning}</small>}
        </Button>
      ))}
      {target && typed === undefined && (
        <Button size="small" onClick={() => setTyped("")}>
          Other…
        </Button>
      )}
      {target && typed !== undefined && (
        <div>
          <input
            ref={takeFocus}
            aria-label={`Value of ${"name" in target ? target.name : target.column}`}
            required
            pattern=".*\S.*"
            spellCheck={false}
            value={typed}
            onChange={(event) => setTyped(event.target.value)}
          />
          <Button type="submit" size="small">
            Save
          </Button>
        </div>
      )}
    </form>
  );
}
