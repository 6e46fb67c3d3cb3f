import type { ReactElement, ReactNode } from "react";

interface Props {
  /** What a good answer says. */
  readonly points: readonly ReactNode[];
  /** Indexes of the points. */
  readonly ticked: readonly number[];
  readonly onToggle: (at: number) => void;
}

/** Lets the user check their own answer. Each point shows the digit that the caller binds to it. */
export function PointTicks({ points, ticked, onToggle }: Props): ReactElement {
  return (
    <fieldset className="point-ticks">
      <legend>Tick the points that you made, in any words</legend>
      {points.map((point, at) => (
        <label key={at} className="option" data-tone="good">
          <input type="checkbox" checked={ticked.includes(at)} onChange={() => onToggle(at)} />
          <span>{point}</span>
          <kbd>{at + 1}</kbd>
        </label>
      ))}
    </fieldset>
  );
}

export function toggled(ticked: readonly number[], at: number): number[] {
  return ticked.includes(at) ? ticked.filter((it) => it !== at) : [...ticked, at];
}
