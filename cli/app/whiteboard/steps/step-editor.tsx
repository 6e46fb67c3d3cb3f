import {
  type KeyboardEvent,
  type ReactElement,
  use,
  useEffect,
  useId,
  useRef,
  useState,
} from "react";
import {
  applyLine,
  completeLine,
  lineOf,
  type LinePlace,
  PLACEHOLDER,
  printLine,
  type Step,
  type StepOption,
} from "../../../../graders/designs/index.ts";
import { Button } from "../../../ui/parts/button.tsx";
import { keepingPlaces } from "../layout/keep-places.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { unescaped } from "../text/edit-message.ts";
import { LineReading } from "./line-reading.tsx";
import { StepOptionsContext } from "./step-options.ts";
import { StepTools, type StepToolProps } from "./step-tools.tsx";

const MAX_LINE_LENGTH = 600;

interface Props {
  readonly place: LinePlace;
  /** Gets the step if a line was applied. */
  readonly onClose: (step?: Step) => void;
  readonly onNoPhrase?: ((typed: string) => void) | undefined;
  readonly tools?: StepToolProps;
}

/** Edits or adds a step as one line of text with completion. */
export function StepEditor({ place, onClose, onNoPhrase, tools }: Props): ReactElement {
  const { sheet, ui } = useWhiteboard();
  const id = useId();
  const field = useRef<HTMLTextAreaElement>(null);
  const { at, diagram, part } = place;
  const old = lineOf(place);
  const initial = typeof at === "number" ? "" : `${printLine(old)} `;
  const [typed, setTyped] = useState(initial);
  const [active, setActive] = useState(-1);
  // The cursor starts after the part of a transaction that a challenge is about.
  const cursor =
    part !== undefined && part < old.parts.length - 1
      ? initial.split("+", part + 1).join("+").length
      : initial.length;
  const [selection, select] = useState<readonly [number, number]>([cursor, cursor]);
  useEffect(() => {
    field.current?.focus({ preventScroll: true });
    field.current?.setSelectionRange(...selection);
  }, [selection]);
  useEffect(() => {
    const shown = document.getElementById(`${id}-${active}`) ?? field.current?.parentElement;
    if (ui.stage !== "trace" || active >= 0) shown?.scrollIntoView({ block: "nearest" });
  }, [id, active, typed, ui.stage]);

  const isChanged = typed.trim() !== "" && typed.trim() !== initial.trim();
  const applied = isChanged ? applyLine(typed, place) : undefined;
  const menu = isChanged ? use(StepOptionsContext)(typed, place) : undefined;
  const options: StepOption[] = menu ?? (isChanged ? completeLine(typed, place) : []);
  const blank = PLACEHOLDER.exec(typed);
  const isAtBlank = (): boolean => field.current?.selectionStart === blank?.index;
  const comment = typeof at === "number" ? "" : place.dialect.parse(at)?.comment;
  const type = (line: string): void => {
    setTyped(line);
    setActive(-1);
  };
  const complete = (line: string): void => {
    const slot = PLACEHOLDER.exec(line);
    type(line);
    select(slot ? [slot.index, slot.index + slot[0].length] : [line.length, line.length]);
  };
  const pick = ({ line = "", edit }: StepOption): void => {
    if (edit === undefined) return complete(line);
    sheet.edit(keepingPlaces(edit));
    onClose();
  };
  const run = (): void => {
    if (applied === undefined) return onClose();
    const { result } = applied;
    if (blank && !isAtBlank()) return complete(typed);
    if (result === undefined) {
      field.current?.focus();
      return setActive(0);
    }
    sheet.edit(keepingPlaces(() => result.text));
    onClose(result.at);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, shiftKey } = event;
    const chosen = options[active];
    if (chosen && (key === "Enter" || (key === "Tab" && !shiftKey && chosen.line))) pick(chosen);
    else if (key === "Enter" && menu?.length) setActive(0);
    else if (key === "Tab" && !shiftKey && blank && !isAtBlank()) complete(typed);
    else if (key === "Enter") run();
    else if (key === "ArrowDown" && options.length > 0) setActive((active + 1) % options.length);
    else if (key === "ArrowUp" && options.length > 0)
      setActive((active > 0 ? active : options.length) - 1);
    else return;
    event.preventDefault();
  };
  const showEnds = (from: string, to: string): void => {
    type(`${from} -> ${to}: ${typed.replace(/^[^:]*->[^:]*: */, "")}`);
    select([0, from.length]);
  };
  return (
    <div
      className="step-editor"
      role="presentation"
      onKeyDown={(event) => {
        if (event.key !== "Escape") return;
        event.stopPropagation();
        onClose();
      }}
    >
      <textarea
        ref={field}
        data-first
        role="combobox"
        aria-label={typeof at === "number" ? "New step" : "Step"}
        aria-autocomplete="list"
        aria-expanded={options.length > 0}
        aria-controls={id}
        aria-activedescendant={options[active] && `${id}-${active}`}
        aria-describedby={`${id}-reading`}
        placeholder={
          diagram.isJob && at === 0
            ? "Worker -> DB: read books every 1m"
            : "write books, or API -> Queue: send"
        }
        maxLength={MAX_LINE_LENGTH}
        spellCheck={false}
        autoCapitalize="off"
        value={typed}
        onChange={({ target }) => type(target.value)}
        onKeyDown={onKeyDown}
      />
      {menu && <small>Which of these do you mean? The closest come first.</small>}
      <div id={id} role="listbox" aria-label="Suggestions" hidden={options.length === 0}>
        {options.map((option, index) => (
          <button
            key={index}
            id={`${id}-${index}`}
            type="button"
            role="option"
            tabIndex={-1}
            aria-selected={index === active}
            onClick={() => pick(option)}
          >
            <span translate="no">{option.label}</span> <small>{option.detail}</small>
          </button>
        ))}
      </div>
      <div id={`${id}-reading`} role="status">
        {applied ? (
          <LineReading place={place} {...applied} />
        ) : (
          <p>
            Type SQL (<code>INSERT INTO books</code>), Redis (<code>GET book:42</code>) or a verb (
            <code>read books with a lock</code>).
            {comment?.includes(" ") && ` Comment: “${unescaped(comment)}”`}
          </p>
        )}
      </div>
      <footer>
        <Button
          variant={menu ? undefined : "primary"}
          aria-disabled={applied && !applied.result}
          onClick={run}
        >
          {ui.stage === "trace"
            ? "Save step"
            : menu && applied?.result
              ? "Run it without those words"
              : "Run it"}
        </Button>
        <Button onClick={() => onClose()}>Cancel</Button>
      </footer>
      {tools && !isChanged && typeof at !== "number" && (
        <StepTools {...tools} place={place} step={at} onEnds={() => showEnds(at.from, at.to)} />
      )}
      {onNoPhrase && (
        <Button variant="link" onClick={() => onNoPhrase(typed.trim())}>
          No phrase fits
        </Button>
      )}
    </div>
  );
}
