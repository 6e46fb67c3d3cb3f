import { type ReactElement, useEffect, useState } from "react";
import { IconButton } from "../../controls/icon.tsx";
import { useWindowEvent } from "../../controls/use-window-event.ts";

/** Playback state: a position from 0 to `last`, which advances on a timer. */
export interface Player {
  readonly at: number;
  readonly last: number;
  readonly isPlaying: boolean;
  /** Jumps to a position, and pauses. */
  readonly seek: (to: number) => void;
  readonly toggle: () => void;
}

/**
 * Plays once from the start, unless the user has asked for reduced motion.
 * @param restsAt where that first play ends, and where it opens without motion
 */
export function usePlayer(last: number, tickMs: number, restsAt = last): Player {
  const [state, setState] = useState(() => {
    const prefersReducedMotion = matchMedia("(prefers-reduced-motion: reduce)").matches;
    return { at: prefersReducedMotion ? restsAt : 0, until: prefersReducedMotion ? 0 : restsAt };
  });
  const at = Math.min(state.at, last);
  const isPlaying = at < Math.min(state.until, last);
  useEffect(() => {
    if (!isPlaying) return undefined;
    const timer = setInterval(() => setState((old) => ({ ...old, at: old.at + 1 })), tickMs);
    return () => clearInterval(timer);
  }, [isPlaying, tickMs]);
  const seek = (to: number): void => setState({ at: Math.max(0, Math.min(to, last)), until: 0 });
  const play = (): void => setState({ at: at === last ? 0 : at, until: last });
  return { at, last, isPlaying, seek, toggle: isPlaying ? () => seek(at) : play };
}

interface Props {
  readonly player: Player;
  /** How far back and forward go. */
  readonly stride?: number;
}

/** Back, play or pause, and forward. The arrow keys and the space bar do the same. */
export function PlayerButtons({ player, stride = 1 }: Props): ReactElement {
  const { at, last, isPlaying, seek, toggle } = player;
  const back = (): void => seek(at - stride);
  const forward = (): void => seek(at + stride);
  useWindowEvent("keydown", (event) => {
    const { key, target, altKey, ctrlKey, metaKey } = event;
    const owners = `input, textarea, select, dialog, [data-box]${key === " " ? ", button, a" : ""}`;
    const isTaken = target instanceof Element && target.closest(owners) !== null;
    const act = { ArrowLeft: back, ArrowRight: forward, " ": toggle }[key];
    if (act === undefined || isTaken || altKey || ctrlKey || metaKey) return;
    event.preventDefault();
    act();
  });
  return (
    <span className="watch-player">
      <IconButton icon="back" label="Back" onClick={at > 0 ? back : undefined} />
      <IconButton
        icon={isPlaying ? "pause" : "run"}
        label={isPlaying ? "Pause" : "Play"}
        onClick={toggle}
      />
      <IconButton icon="forward" label="Forward" onClick={at < last ? forward : undefined} />
    </span>
  );
}
