import { emitKeypressEvents, type Key } from "node:readline";
import type { WatchExit } from "./handle-key.ts";

const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/**
 * Passes each key's name (`h`, `?`, `home`) to `onKey`, one at a time, until one of them ends the
 * watch. Without a keyboard, it waits for a signal.
 */
export async function readKeys(
  hasKeys: boolean,
  onKey: (key: string) => Promise<WatchExit | undefined>,
): Promise<WatchExit> {
  const { stdin } = process;
  let stopListening = (): void => {};
  return await new Promise<WatchExit>((resolve, reject) => {
    let pending: Promise<WatchExit | undefined> = Promise.resolve(undefined);
    const quit = (): void => resolve({ kind: "quit" });
    const onKeypress = (text: string | undefined, { name, ctrl, meta }: Key): void => {
      if (ctrl === true && (name === "c" || name === "d")) return quit();
      const key = ctrl === true || meta === true ? "" : (name ?? text ?? "");
      pending = pending.then((exit) => exit ?? onKey(key));
      pending.then((exit) => exit && resolve(exit), reject);
    };
    stopListening = () => {
      for (const name of SIGNALS) process.off(name, quit);
      if (hasKeys) stdin.off("keypress", onKeypress).setRawMode(false).pause();
    };
    for (const name of SIGNALS) process.once(name, quit);
    if (!hasKeys) return;
    emitKeypressEvents(stdin);
    stdin.on("keypress", onKeypress).setRawMode(true).resume();
  }).finally(() => stopListening());
}
