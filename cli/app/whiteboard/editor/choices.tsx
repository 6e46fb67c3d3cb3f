import { type ReactElement, type ReactNode, useRef, useState } from "react";
import type { ValueChoice } from "../../../../graders/editor/index.ts";
import { Icon, type IconName } from "../../controls/icon.tsx";
import { useTypedText } from "../../controls/unsaved-text.ts";

/* The small controls of the editor's pickers. */

interface ChipProps {
  readonly label?: string;
  readonly isChosen?: boolean;
  readonly onClick: () => void;
  readonly children: ReactNode;
}

export function Chip({ label, isChosen, onClick, children }: ChipProps): ReactElement {
  return (
    <button
      type="button"
      className="editor-chip"
      translate="no"
      aria-label={label}
      aria-pressed={isChosen}
      onClick={onClick}
    >
      {children}
    </button>
  );
}

interface ValueProps {
  readonly choices: readonly ValueChoice[];
  readonly chosen: readonly string[];
  readonly onPick: (text: string) => void;
}

/** A chip for each value, with what it stands for. */
export function ValueChips({ choices, chosen, onPick }: ValueProps): ReactNode {
  return choices.map(({ text, meaning }) => (
    <Chip key={text} isChosen={chosen.includes(text)} onClick={() => onPick(text)}>
      {text}
      {meaning && <small> {meaning}</small>}
    </Chip>
  ));
}

interface OptionProps {
  readonly icon?: IconName;
  readonly text: string;
  readonly meaning?: string | undefined;
  readonly isChosen?: boolean;
  readonly onClick: () => void;
}

/** A button for an option or an action, with a short description. */
export function Option({ icon, text, meaning, isChosen, onClick }: OptionProps): ReactElement {
  return (
    <button type="button" className="editor-option" aria-pressed={isChosen} onClick={onClick}>
      {icon && <Icon name={icon} />}
      <span>
        <b>{text}</b> {meaning && <small>{meaning}</small>}
      </span>
    </button>
  );
}

interface EntryProps {
  readonly label: string;
  readonly placeholder: string;
  readonly initial?: string;
  readonly isFirst?: boolean;
  /** Called with the submitted text. Returns an error message if the text is invalid. */
  readonly onEnter: (typed: string) => string | void;
}

/** A text field for one name or value, submitted with Enter or by a click outside its picker. */
export function Entry({
  label,
  placeholder,
  initial = "",
  isFirst,
  onEnter,
}: EntryProps): ReactElement {
  const field = useRef<HTMLInputElement>(null);
  const saving = { field, form: ".editor-picker", save };
  const { text: typed, setText: setTyped, forget } = useTypedText(label, initial, saving);
  const [problem, setProblem] = useState<string>();
  function save(): void {
    const refusal = onEnter(typed.trim());
    setProblem(refusal ?? undefined);
    if (refusal === undefined) forget();
  }
  return (
    <form
      className="editor-entry"
      onSubmit={(event) => {
        event.preventDefault();
        save();
      }}
    >
      <input
        ref={field}
        type="text"
        data-first={isFirst || undefined}
        aria-label={label}
        aria-invalid={problem !== undefined}
        placeholder={placeholder}
        maxLength={200}
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        value={typed}
        onChange={({ target }) => setTyped(target.value)}
      />
      {typed !== initial && (
        <button type="submit" className="editor-chip">
          OK
        </button>
      )}
      {problem && <p role="alert">{problem}</p>}
    </form>
  );
}
