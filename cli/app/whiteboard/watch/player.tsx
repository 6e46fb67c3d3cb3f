import { type ReactElement, useEffect, useState } from "react";
import { IconButton } from "../../controls/icon.tsx";

/** The playback positions of a replay or an incident, from 0 to `last`. */
export interface Timeline {
  readonly last: number;
  /** The position that is shown until the user plays or seeks. */
  readonly restsAt: number;
  /** Absent if it cannot be played. */
  readonly tickMs?: number;
}

export interface Player {
  readonly at: number;
  readonly last: number;
  readonly canPlay: boolean;
  readonly isPlaying: boolean;
  /** Jumps to a position, and pauses. */
  readonly seek: (to: number) => void;
  readonly toggle: () => void;
}

/** Maximum number of clicks on Forward from start to end. */
const STRIDES = 20;

/** Playback state. It resets to `restsAt` when the key `run` changes. */
export function usePlayer(run: string, timeline: Timeline | undefined): Player {
  const { last = 0, restsAt = 0, tickMs } = timeline ?? {};
  const [state, setState] = useState<{ run: string; at: number; isOn: boolean }>();
  if (state !== undefined && state.run !== run) setState(undefined);
  const at = Math.min(state?.at ?? restsAt, last);
  const isPlaying = state?.isOn === true && at < last;
  useEffect(() => {
    if (!isPlaying) return undefined;
    const timer = setInterval(() => setState((old) => old && { ...old, at: old.at + 1 }), tickMs);
    return () => clearInterval(timer);
  }, [isPlaying, tickMs]);
  const seek = (to: number): void => setState({ run, at: Math.max(0, to), isOn: false });
  const play = (): void => setState({ run, at: state && at < last ? at : 0, isOn: true });
  const canPlay = tickMs !== undefined && last > 0;
  return { at, last, canPlay, isPlaying, seek, toggle: isPlaying ? () => seek(at) : play };
}

export function PlayerButtons({ player }: { readonly player: Player }): ReactElement {
  const { at, last, isPlaying, seek, toggle } = player;
  const stride = Math.ceil(last / STRIDES);
  const back = at > 0 ? () => seek(at - stride) : undefined;
  const forward = at < last ? () => seek(at + stride) : undefined;
  return (
    <span>
      <IconButton icon="back" label="Step back" onClick={back} />
      <IconButton
        icon={isPlaying ? "pause" : "run"}
        label={isPlaying ? "Pause" : "Play"}
        onClick={toggle}
      />
      <IconButton icon="forward" label="Step forward" onClick={forward} />
    </span>
  );
}
