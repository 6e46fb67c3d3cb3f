import { type ReactElement, type ReactNode, useState } from "react";
import {
  LENGTHS,
  type Level,
  LEVELS,
  type SessionSetup,
} from "../../../../graders/rounds/index.ts";
import { LEVEL_NAMES } from "../../../ui/level-names.ts";
import { Button } from "../../../ui/parts/button.tsx";

export type Choices = Pick<SessionSetup, "level" | "minutes">;

interface Props {
  readonly suggestedLevel?: Level;
  readonly start: (choices: Choices) => void;
  /** The label of the button. */
  readonly action: string;
  /** Extra controls, shown before the level menu. */
  readonly children?: ReactNode;
}

export function RoundChoices({
  suggestedLevel = "mid",
  start,
  action,
  children,
}: Props): ReactElement {
  const [level, setLevel] = useState(suggestedLevel);
  const [minutes, setMinutes] = useState(45);
  return (
    <div className="button-row">
      {children}
      <select
        aria-label="Seniority"
        value={level}
        onChange={({ target }) => setLevel(target.value as Level)}
      >
        {LEVELS.map((it) => (
          <option key={it} value={it}>
            {LEVEL_NAMES[it]}
          </option>
        ))}
      </select>
      <select
        aria-label="Length"
        value={minutes}
        onChange={({ target }) => setMinutes(Number(target.value))}
      >
        {LENGTHS.map((it) => (
          <option key={it} value={it}>
            {it} minutes
          </option>
        ))}
      </select>
      <Button variant="primary" onClick={() => start({ level, minutes })}>
        {action}
      </Button>
    </div>
  );
}

/** Introduces a mock interview that kata leads. */
export function KataRound(): ReactElement {
  return (
    <>
      <p>
        Design this system against the clock. The interviewer answers your questions, asks for three
        estimates and a first design, and then tests it.
      </p>
      <p>
        You start from a blank board. You get a number only if you ask for it, and Review opens at
        the end.
      </p>
    </>
  );
}
