import { type ReactElement, useState } from "react";
import {
  addEntries,
  addKey,
  fenceBody,
  type KeyKind,
  removeEntry,
  removeRow,
  type Row,
  tableEntries,
  withoutStaleAnswers,
  writeTable,
} from "../../../../graders/designs/index.ts";
import { Icon } from "../../controls/icon.tsx";
import { DataMeaning } from "../draw/data-meaning.tsx";
import { tableOf } from "../draw/row-table.ts";
import type { BoxAction } from "../state/editor-focus.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { Chip, Entry } from "./choices.tsx";
import { Picker } from "./picker.tsx";
import { useEditor } from "./use-editor.ts";

interface Props {
  readonly row: Row;
  readonly onOpen: (action?: BoxAction, table?: string) => void;
}

const KEYS: Readonly<Record<KeyKind, string>> = {
  primary: "Primary key",
  unique: "Unique key",
  index: "Index",
};

/** Edits a table's columns and keys. A new key uses the selected columns, in the order they were selected. */
export function TableForm({ row, onOpen }: Props): ReactElement {
  const whiteboard = useWhiteboard();
  const { text } = whiteboard.sheet;
  const { edit } = useEditor();
  const [clicked, setSelected] = useState<readonly string[]>([]);
  const table = tableOf(whiteboard, row);
  const name = table?.name ?? row.name;
  const entries = tableEntries(text, name);
  // A selected column may have been removed since.
  const selected = clicked.filter((it) => table?.columns.some((column) => column.name === it));
  const toggle = (column: string): void =>
    setSelected(
      selected.includes(column) ? selected.filter((it) => it !== column) : [...selected, column],
    );
  const addColumns = (typed: string): string | void => {
    const changed = addEntries(text, name, typed);
    if (changed === text) return "Type the name of a column that the table does not have yet.";
    return edit(() => changed);
  };
  const rewrite = (typed: string): void => {
    const changed = writeTable(text, table?.ownPlace, typed)?.text ?? text;
    edit(() => withoutStaleAnswers(text, changed));
  };
  const remove = (): void => {
    edit((sheet) => removeRow(sheet, row));
    onOpen();
  };
  return (
    <Picker title={`The table ${row.name}`} onClose={() => onOpen()}>
      <div className="editor-chips" role="group" aria-label="Columns and keys">
        {entries?.map((entry, at) => (
          <Chip
            key={entry}
            label={`Remove ${entry}`}
            onClick={() => edit((sheet) => removeEntry(sheet, name, at))}
          >
            {entry} <Icon name="remove" />
          </Chip>
        ))}
        <Entry isFirst label="New column" placeholder="Add a column" onEnter={addColumns} />
      </div>
      {entries?.some((it) => / where /i.test(it)) && (
        <p className="soft">
          kata does not check a key’s condition, and applies the key to all rows.
        </p>
      )}
      {table && entries === undefined && (
        <textarea
          key={text}
          aria-label="The table as text"
          rows={4}
          spellCheck={false}
          defaultValue={fenceBody(text, table.ownPlace)}
          onBlur={({ target }) => rewrite(target.value)}
          onKeyDown={({ key, ctrlKey, metaKey, currentTarget }) => {
            // These keys remove the field, which then gets no blur event.
            if (key === "Escape" || (key === "Enter" && (ctrlKey || metaKey))) currentTarget.blur();
          }}
        />
      )}
      {table && (
        <div className="editor-chips" role="group" aria-label="New key">
          Add a key on
          {table.columns.map(({ name: column }) => (
            <Chip key={column} isChosen={selected.includes(column)} onClick={() => toggle(column)}>
              {column}
            </Chip>
          ))}
          {selected.length > 0 && "as"}
          {selected.length > 0 &&
            (Object.keys(KEYS) as KeyKind[]).map((kind) => (
              <Chip
                key={kind}
                onClick={() => {
                  edit((sheet) => addKey(sheet, name, kind, selected));
                  setSelected([]);
                }}
              >
                <Icon name="plus" /> {KEYS[kind]}
              </Chip>
            ))}
        </div>
      )}
      <div className="editor-chips">
        <Chip onClick={() => onOpen("move", row.name)}>Move it to another box</Chip>
        <Chip onClick={remove}>Delete it and its steps</Chip>
      </div>
      <DataMeaning name={row.name} />
    </Picker>
  );
}
