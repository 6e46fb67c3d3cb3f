import type { ReactElement } from "react";
import type { DesignTask } from "../../../../graders/worksheet/definition/design-parts.ts";
import { TextInput } from "../sheet/text-field.tsx";
import { keysOf } from "../steps/attribute-words.ts";

interface ShardKeyProps {
  readonly task: DesignTask;
  readonly value: string;
  readonly onText: (value: string) => void;
}

/** The task's keys to click, good and bad alike, and a field for anything else. */
export function ShardKey({ task, value, onText }: ShardKeyProps): ReactElement {
  return (
    <>
      <label>
        Shard key
        <TextInput
          placeholder="one, or: notes by userID, tags by name"
          value={value}
          onText={onText}
        />
      </label>
      <div className="keys" role="group" aria-label="Keys of this task">
        {[...new Set([...keysOf(task), "time"])].map((key) => (
          <button
            key={key}
            type="button"
            className="chip"
            aria-pressed={key === value}
            onClick={() => onText(key === value ? "" : key)}
          >
            {key}
          </button>
        ))}
      </div>
    </>
  );
}
