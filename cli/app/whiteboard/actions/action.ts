import type { IconName } from "../../controls/icon.tsx";

/** Something that the user can do, with its button, its keys and its effect. */
export interface Action {
  readonly label: string;
  /** With an icon, its button shows no text. */
  readonly icon?: IconName;
  readonly shortcuts?: readonly Shortcut[];
  /** Whether its keys also work in a dialog, and in a field that is no part of the sheet. */
  readonly isGlobal?: boolean;
  /** Undefined while it cannot be done. */
  readonly perform: (() => void) | undefined;
}

export interface Shortcut {
  /** A `KeyboardEvent.key` of a Latin layout, in lowercase. */
  readonly key: string;
  /** Ctrl, or Cmd on a Mac. */
  readonly mod?: true;
  /** If omitted, Shift is ignored. */
  readonly shift?: boolean;
}
