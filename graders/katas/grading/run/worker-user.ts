import { spawnSync } from "node:child_process";
import { chmodSync, chownSync, constants } from "node:fs";
import { BUILT } from "../../catalog/paths.ts";
import { filesUnder } from "../../../files/files-under.ts";
import { KataError } from "../../../model/kata-error.ts";
import { sandboxLayers } from "./sandbox.ts";

/**
 * The user and group that workers run as when bubblewrap does not work, as in most containers. Both
 * are the ID in KATA_WORKER_UID. Only root can start a process as another user.
 * @throws KataError `worker-user`
 */
export function workerUser(): { readonly uid: number; readonly gid: number } | undefined {
  const text = process.env["KATA_WORKER_UID"] ?? "";
  if (text === "" || "use" in sandboxLayers().bwrap) return undefined;
  if (!/^[1-9]\d{0,8}$/.test(text))
    throw refusal(`"${text}" is not the number of an ordinary user`);
  if (process.getuid?.() !== 0) throw refusal("kata is not running as root");
  return { uid: Number(text), gid: Number(text) };
}

/** Lets the worker user read a private folder that was created for a worker. */
export function shareWithWorker(folder: string): void {
  const user = workerUser();
  if (user === undefined) return;
  for (const path of [folder, ...filesUnder(folder)]) {
    chownSync(path, 0, user.gid);
    chmodSync(path, 0o750);
  }
}

/**
 * Checks that the worker user can run kata, but cannot read or write the given paths.
 * @throws KataError `worker-user`
 */
export function checkWorkerUser(
  unreadable: readonly string[],
  unwritable: readonly string[],
): void {
  const canAccess = (mode: number, path: string): boolean => {
    const script = `fs.accessSync(process.argv[1], ${mode})`;
    const options = { ...workerUser(), cwd: "/", env: {} };
    return spawnSync(process.execPath, ["--eval", script, path], options).status === 0;
  };
  if (!canAccess(constants.R_OK, BUILT.specWorker))
    throw refusal("that user cannot run Node and kata");
  const readable = unreadable.find((path) => canAccess(constants.R_OK, path));
  if (readable !== undefined) throw refusal(`that user can read ${readable}`);
  const writable = unwritable.find((path) => canAccess(constants.W_OK, path));
  if (writable !== undefined) throw refusal(`that user can write to ${writable}`);
}

function refusal(why: string): KataError {
  return new KataError("worker-user", { why });
}
