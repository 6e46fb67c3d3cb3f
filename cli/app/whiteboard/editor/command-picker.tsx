import type { ReactElement } from "react";
import {
  type AppliedLine,
  argumentChoices,
  firstKey,
  printSet,
  readSet,
  REDIS_COMMANDS,
  type SentencePart,
  SET_CONDITIONS,
  setCommand,
  type StepPlace,
  toggledKey,
} from "../../../../graders/editor/index.ts";
import { Entry, Option, ValueChips } from "./choices.tsx";
import type { CommandSlot, OpenSlot } from "./open-slot.ts";
import { Picker } from "./picker.tsx";

interface Props {
  readonly place: StepPlace;
  readonly own: SentencePart;
  readonly slot: CommandSlot;
  readonly onApply: (applied: AppliedLine, next?: OpenSlot) => void;
  readonly onClose: () => void;
}

const ONE_WORD = "Type it without spaces.";

/** The picker for one slot of a Redis command. */
export function CommandPicker({ place, own, slot, onApply, onClose }: Props): ReactElement {
  const { command = [] } = own;
  const [name = "", key = firstKey(place, own.part.data)] = command;
  const set = readSet(command);
  const store = (changed: readonly string[], next?: OpenSlot): undefined =>
    void onApply(setCommand(place, changed), next);

  if (slot.kind === "command")
    return (
      <Picker title="The Redis command" onClose={onClose}>
        {REDIS_COMMANDS.map(({ name: it, meaning, rest }) => {
          const next =
            rest.length > 0 ? { ...slot, kind: "argument" as const, index: 2 } : undefined;
          const isChosen = it === name.toUpperCase();
          return (
            <Option
              key={it}
              text={it}
              {...{ meaning, isChosen }}
              onClick={isChosen ? onClose : () => store([it, key, ...rest], next)}
            />
          );
        })}
      </Picker>
    );
  if (slot.kind === "existence" && set !== undefined)
    return (
      <Picker title="When it stores the value" onClose={onClose}>
        {[["", "Replaces any value"], ...Object.entries(SET_CONDITIONS)].map(([it, meaning]) => (
          <Option
            key={it}
            text={it || "always"}
            meaning={meaning}
            isChosen={it === (set.condition ?? "")}
            onClick={() => store(printSet({ ...set, condition: it || undefined }))}
          />
        ))}
      </Picker>
    );

  const { index = 1 } = slot;
  const isExpiry = slot.kind === "expiry" && set !== undefined;
  const isKey = !isExpiry && index === 1;
  const isDuration = isExpiry || (index === 2 && name.toUpperCase() === "EXPIRE");
  const old = isExpiry ? set.ttlSeconds : command[index];
  const withValue = (value: string): string[] =>
    isExpiry ? printSet({ ...set, ttlSeconds: value }) : command.with(index, value);
  const title = isKey ? "What the key is made of" : isDuration ? "Expires after" : "The value";
  return (
    <Picker title={title} onClose={onClose}>
      <div className="editor-chips">
        <ValueChips
          choices={argumentChoices(place, isDuration)}
          chosen={isKey ? key.split(":") : [old ?? ""]}
          onPick={(it) =>
            isKey ? store(withValue(toggledKey(key, it)), slot) : store(withValue(it))
          }
        />
      </div>
      <Entry
        label={title}
        placeholder={isDuration ? "or type the seconds" : "or type it"}
        initial={isKey ? key : ""}
        onEnter={(typed) => (/^\S+$/.test(typed) ? store(withValue(typed)) : ONE_WORD)}
      />
      {isExpiry && old !== undefined && (
        <Option
          icon="trash"
          text={`Remove “EX ${old}”`}
          onClick={() => store(printSet({ ...set, ttlSeconds: undefined }))}
        />
      )}
    </Picker>
  );
}
