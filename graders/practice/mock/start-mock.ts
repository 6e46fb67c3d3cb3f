import { existsSync } from "node:fs";
import { join } from "node:path";
import { writeState } from "../../content/files/state-file.ts";
import type { Context } from "../../content/model/context.ts";
import { findWorkspace } from "../workspace/workspace.ts";
import { mockStateFile } from "./mock-state-file.ts";
import type { OpenMock } from "./open-mock.ts";

/** Starts a round's clock, and chooses a new folder for it. */
export function startMock(ctx: Context, round: Omit<OpenMock, "startedAt" | "folder">): OpenMock {
  const workspace = findWorkspace(ctx.cwd);
  const startedAt = ctx.now().toISOString();
  const name = `mocks/${startedAt.slice(0, 16).replace(/[-:]/g, "").replace("T", "-")}-${round.format}`;
  let folder = name;
  for (let number = 2; existsSync(join(workspace, folder)); number += 1)
    folder = `${name}-${number}`;
  const mock = { ...round, startedAt, folder };
  writeState(mockStateFile(workspace), mock);
  return mock;
}
