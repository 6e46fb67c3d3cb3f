import { onTestFinished } from "vitest";
import { type CliContext, createContext } from "../../context.ts";
import type { Workspace } from "../../workspace/api/workspace.ts";
import { localWorkspace } from "../../workspace/adapter/local-workspace.ts";
import { awkwardFolder } from "./run-cli.ts";

/** A local workspace in this process, which is closed when the test ends. */
export function testWorkspace(cwd = awkwardFolder(), changes: Partial<CliContext> = {}): Workspace {
  const closing = new AbortController();
  onTestFinished(() => closing.abort());
  return localWorkspace({ ...createContext(process), cwd, ...changes }, closing.signal);
}
