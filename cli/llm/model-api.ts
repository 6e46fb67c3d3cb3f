import type { CliContext } from "../context.ts";
import type { ModelApi } from "../workspace/api/model.ts";
import type { Workspace } from "../workspace/api/workspace.ts";
import { openConnection } from "./connection/operations.ts";
import { interviewOperations } from "./interview/operations.ts";
import { opinionOperations } from "./opinion/operations.ts";
import { sayItOperations } from "./say-it/operations.ts";

/** The `model` area of `kata open`. It sends nothing until the user connects a model. */
export function modelApi(ctx: CliContext, workspace: Workspace): ModelApi {
  const { operations, ask } = openConnection(ctx);
  const host = { workspace, now: (): number => ctx.now().getTime(), ask };
  return {
    ...operations,
    ...sayItOperations(host),
    ...interviewOperations(host, operations.status),
    ...opinionOperations(host),
  };
}
