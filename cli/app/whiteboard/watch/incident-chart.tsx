import type { PointerEvent, ReactElement } from "react";
import { type IncidentResult, statementOf } from "../../../../graders/designs/index.ts";
import { IncidentTracks } from "../../../ui/incident/incident-figure.tsx";
import type { Track } from "../../../ui/incident/incident-tracks.ts";
import { eventLabel } from "./incident-words.ts";
import type { Player } from "./player.tsx";

interface Props {
  readonly result: IncidentResult;
  readonly tracks: readonly Track[];
  readonly player: Player;
}

/** Charts an incident over time. The cursor is a slider, which announces its values to screen readers. */
export function IncidentChart({ result, tracks, player }: Props): ReactElement {
  const { at, last, seek } = player;
  const readings = tracks.map(({ title, format, values }) => `${title} ${format(values[at] ?? 0)}`);
  // Seek on any drag, because on touch screens a native slider only follows drags that start on its thumb.
  const follow = ({ buttons, clientX, currentTarget }: PointerEvent): void => {
    const { left, width } = currentTarget.getBoundingClientRect();
    if (buttons > 0) seek(Math.round((last * (clientX - left)) / width));
  };
  return (
    <figure className="incident-figure">
      <IncidentTracks result={result} tracks={tracks} second={at} eventLabel={eventLabel(result)}>
        {tracks[0]?.compared && <small>before your change</small>}
        <input
          type="range"
          aria-label={`Time. After ${result.startSeconds} s: ${statementOf(result.happens)}`}
          aria-valuetext={`${at} s: ${readings.join(", ")}`}
          max={last}
          value={at}
          onChange={({ target }) => seek(target.valueAsNumber)}
          onPointerDown={follow}
          onPointerMove={follow}
        />
      </IncidentTracks>
    </figure>
  );
}
