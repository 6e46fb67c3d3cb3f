import { type ReactElement, useId, useRef } from "react";
import { unescaped } from "../../../../graders/designs/index.ts";
import {
  addTypedStep,
  type AppliedLine,
  applyLine,
  type Clause,
  filterClauses,
  inputsAt,
  lineNotesText,
  lineOf,
  type LinePlace,
  lineText,
  refusalText,
  sentenceOf,
  setStepNote,
  type StepPlace,
  withoutComment,
} from "../../../../graders/editor/index.ts";
import { useTypedText } from "../../controls/unsaved-text.ts";
import { Chip, ValueChips } from "./choices.tsx";
import { useEditor } from "./use-editor.ts";

const MAX_LINE_LENGTH = 600;

interface Props {
  readonly place: LinePlace;
  /** Why the last change was rejected, or what side effects it had. */
  readonly notice: string | undefined;
  /** The caller of a new step, unless the typed line names another. */
  readonly caller?: string | undefined;
  readonly takesFocus?: boolean | undefined;
  readonly onApply: (applied: AppliedLine) => void;
  readonly onClause?: (clause: Clause) => void;
}

/** Edits a step as one line of text. It previews how kata parses the line, and offers the request's inputs after `:`. */
export function LineField(props: Props): ReactElement {
  const { place, notice, caller, takesFocus, onApply, onClause } = props;
  const id = useId();
  const { close } = useEditor();
  const field = useRef<HTMLInputElement>(null);
  const { at, part = 0 } = place;
  const old = lineOf(place);
  const initial = lineText(place);
  const label = typeof at === "number" ? "New step" : "Step";
  const saving = { field, form: ".editor-pane", save: () => submit() };
  const { text: typed, setText: setDraft, forget } = useTypedText(label, initial, saving);
  const isChanged = typed.trim() !== "" && typed.trim() !== initial;
  const read = typeof at === "number" ? addTypedStep : applyLine;
  const applied = isChanged ? read(typed, place, caller) : undefined;
  function submit(line = applied): boolean {
    if (line !== undefined && line.result === undefined) return false;
    forget();
    if (line !== undefined) onApply(line);
    return true;
  }

  function correct(line: string): void {
    setDraft(line);
    field.current?.focus();
  }

  const start = [initial, withoutComment(initial)].find((it) => typed.startsWith(it)) ?? "";
  const added = typed.slice(start.length).replace(/^[ ,]+/, "");
  const isUnread = applied !== undefined && (!applied.result || applied.ignored.length > 0);
  const own = old.parts[part];
  const clauses = isUnread && own && onClause ? filterClauses(own, added) : [];
  // Offer no fixes for a `doubt` note: they would be guesses. For an unclear box, the design's boxes are offered.
  const isAmbiguous = applied?.notes[0]?.rule === "doubt";
  const offers = isAmbiguous ? [] : (applied?.offers ?? []);
  const [begun, prefix = ""] = /(?<=[ (]):(\w*)$/.exec(typed) ?? [];
  const inputs = inputsAt(place).filter(
    ({ name }) =>
      isChanged &&
      begun !== undefined &&
      name !== prefix &&
      name.toLowerCase().startsWith(prefix.toLowerCase()),
  );
  const canBeNote = isAmbiguous && typeof at !== "number" && own?.verb !== "";
  return (
    <div className="editor-line">
      <div id={id} role="status">
        {applied ? <Reading applied={applied} /> : notice && <p>{notice}</p>}
      </div>
      {(inputs.length + clauses.length + offers.length > 0 || canBeNote) && (
        <div className="editor-chips">
          <ValueChips
            choices={inputs.map(({ name, meaning }) => ({ text: `:${name}`, meaning }))}
            chosen={[]}
            onPick={(name) => correct(typed.replace(/:\w*$/, name))}
          />
          {clauses.map((clause) => (
            <Chip
              key={clause.name}
              onClick={() => {
                forget();
                onClause?.(clause);
              }}
            >
              {clause.name}
            </Chip>
          ))}
          {offers.map(({ label: offer, line }) => (
            <Chip key={line} onClick={() => submit(applyLine(line, place)) || correct(line)}>
              {offer}
            </Chip>
          ))}
          {canBeNote && (
            <Chip onClick={() => submit(addToNote({ ...place, at }, added))}>
              Keep as a note, not checked
            </Chip>
          )}
        </div>
      )}
      <label>
        Or type it
        <input
          ref={field}
          type="text"
          autoFocus={takesFocus}
          aria-label={label}
          aria-describedby={id}
          placeholder="One line of SQL, Redis or kata’s verbs"
          maxLength={MAX_LINE_LENGTH}
          spellCheck={false}
          autoComplete="off"
          autoCapitalize="off"
          value={typed}
          onChange={({ target }) => setDraft(target.value)}
          onKeyDown={({ key, ctrlKey, metaKey }) => {
            // Enter saves a changed line. On an unchanged line, it closes the editor, which grades the changes.
            if (key !== "Enter" || ctrlKey || metaKey) return;
            if (isChanged) submit();
            else close();
          }}
        />
      </label>
    </div>
  );
}

function addToNote(place: StepPlace, words: string): AppliedLine {
  const { note } = sentenceOf(place);
  return setStepNote(place, [unescaped(note), words].filter(Boolean).join(", "));
}

/** Previews how kata parses a line, which words it keeps only as a note, and the line's side effects. */
function Reading({ applied }: { readonly applied: AppliedLine }): ReactElement {
  const { result, ignored, notes } = applied;
  if (result === undefined) return <p className="problem">{refusalText(notes)}</p>;
  return (
    <p>
      Enter stores{" "}
      <b translate="no">
        {result.at.from} → {result.at.to}: {lineText(result)}
      </b>
      .{" "}
      <span className="problem">
        {ignored.length > 0 && `Note, not checked: “${ignored.join(", ")}”. `}
        {lineNotesText(notes)}
      </span>
    </p>
  );
}
