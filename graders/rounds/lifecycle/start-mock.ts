import { existsSync } from "node:fs";
import { join } from "node:path";
import { writeState } from "../../files/state-file.ts";
import type { Context } from "../../model/context.ts";
import { findWorkspace } from "../../records/workspace.ts";
import { mockStateFile } from "./mock-state-file.ts";
import type { OpenMock } from "./open-mock.ts";

/**
 * Starts a round's clock, and chooses a new folder for it.
 * @param save writes the files that must exist before the round is open
 */
export function startMock(
  ctx: Context,
  round: Omit<OpenMock, "startedAt" | "folder">,
  save: (mock: OpenMock) => void = () => {},
): OpenMock {
  const workspace = findWorkspace(ctx.cwd);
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
