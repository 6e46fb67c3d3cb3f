import { homedir } from "node:os";

/** A path that no shell has read: it may have the quotes that a file manager adds, or `~` for the home folder. */
export function typedPath(typed: string): string {
  return typed
    .trim()
    .replace(/^(["'])(.*)\1$/, "$2")
    .replace(/^(~|\$HOME|\$\{HOME\}|%USERPROFILE%)(?=$|[/\\])/, homedir);
}
