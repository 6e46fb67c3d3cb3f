import { type ReactElement, useState } from "react";
import { SELECT_ON_FOCUS } from "../../controls/select-on-focus.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { nameProblem, renameBox } from "../../../../graders/designs/index.ts";

interface Typing {
  readonly typed: string;
  readonly problem: string | undefined;
  /** Each key renames the box as it was before the first, so that half a name leaves no trace. */
  readonly start: { readonly text: string; readonly name: string };
  readonly result: string;
}

/** Renames a box with each key, as long as the name is a possible one. */
export function NameField({ name }: { readonly name: string }): ReactElement {
  const { sheet } = useWhiteboard();
  const [last, setLast] = useState<Typing>();
  const typing = last?.result === sheet.text ? last : undefined;
  const start = typing?.start ?? { text: sheet.text, name };
  const rename = (typed: string): void => {
    const wanted = typed.replace(/\s+/g, " ").trim();
    const problem = wanted === start.name ? undefined : nameProblem(start.text, start.name, wanted);
    const box = problem === undefined ? wanted : start.name;
    const result = box === start.name ? start.text : renameBox(start.text, start.name, box);
    setLast({ typed, problem, start, result });
    sheet.edit(() => result, `rename ${start.name}`);
  };
  return (
    <>
      <label>
        Name
        <input
          type="text"
          className="bound"
          value={typing?.typed ?? name}
          aria-invalid={typing?.problem !== undefined}
          {...SELECT_ON_FOCUS}
          onChange={({ target }) => rename(target.value)}
          onBlur={() => setLast(undefined)}
          onKeyDown={({ key }) => key === "Escape" && rename(start.name)}
        />
      </label>
      <p className="problem" role="status">
        {typing?.problem}
      </p>
    </>
  );
}
