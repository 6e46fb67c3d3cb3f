import { existsSync } from "node:fs";
import { join } from "node:path";
import { writeState } from "../../files/state-file.ts";
import type { Context } from "../../model/context.ts";
import { findWorkspace } from "../../records/workspace.ts";
import { mockStateFile } from "./mock-state-file.ts";
import { type OpenMock, readMock } from "./open-mock.ts";
import { KataError } from "../../model/kata-error.ts";

/**
 * Starts a round's clock, and chooses a new folder for it.
 * @param save writes the files that must exist before the round is open
 * @throws KataError `no-task`
 */
export function startMock(
  ctx: Context,
  round: Omit<OpenMock, "startedAt" | "folder">,
  save: (mock: OpenMock) => void = () => {},
): OpenMock {
  const workspace = findWorkspace(ctx.cwd);
  refuseIfOpen(workspace, round.format);
  const startedAt = ctx.now().toISOString();
  const name = `mocks/${startedAt.slice(0, 16).replace(/[-:]/g, "").replace("T", "-")}-${round.format}`;
  let folder = name;
  for (let number = 2; existsSync(join(workspace, folder)); number += 1)
    folder = `${name}-${number}`;
  const mock = { ...round, startedAt, folder };
  save(mock);
  writeState(mockStateFile(workspace), mock);
  return mock;
}

/** A workspace has one round at a time. @throws KataError `no-task` */
export function refuseIfOpen(workspace: string, format: OpenMock["format"]): void {
  if (readMock(workspace) === undefined) return;
  const next = "Finish or abandon that round first.";
  throw new KataError("no-task", { format, why: "another round is under way", next });
}
