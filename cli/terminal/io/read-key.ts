import { emitKeypressEvents } from "node:readline";

/** Waits for a key press and returns its name, such as `return`. stdin must be a terminal. */
export function readKey(): Promise<string | undefined> {
  const { stdin } = process;
  emitKeypressEvents(stdin);
  stdin.setRawMode(true);
  stdin.resume();
  return new Promise((resolve) => {
    stdin.once("keypress", (_text, key: { name?: string } | undefined) => {
      stdin.setRawMode(false);
      stdin.pause();
      resolve(key?.name);
    });
  });
}
