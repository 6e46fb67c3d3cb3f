import { createContext } from "react";

export interface Pause {
  readonly isPaused: boolean;
  readonly toggle: () => void;
}

/** The pause button of a round that a friend leads, which has no `LiveRound`. */
export const FriendPause = createContext<Pause | undefined>(undefined);
