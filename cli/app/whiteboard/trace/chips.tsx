import type { ReactElement } from "react";

interface Props {
  readonly label: string;
  /** The options. They are names that the user wrote, so browsers must not translate them. */
  readonly names: readonly string[];
  readonly onPick: (name: string, index: number) => void;
}

/** A labeled row of buttons for picking a name. */
export function Chips({ label, names, onPick }: Props): ReactElement {
  return (
    <div className="draw-chips" role="group" aria-label={label}>
      <span>{label}</span>
      {names.map((name, at) => (
        <button key={name} type="button" translate="no" onClick={() => onPick(name, at)}>
          {name}
        </button>
      ))}
    </div>
  );
}
