import {
  type UseMutationResult,
  useMutation,
  useQueryClient,
  useSuspenseQuery,
} from "@tanstack/react-query";
import { createContext, use } from "react";
import type { Workspace } from "../../workspace/api/workspace.ts";

export const WorkspaceContext = createContext<Workspace | undefined>(undefined);

export function useWorkspace(): Workspace {
  const workspace = use(WorkspaceContext);
  if (workspace === undefined) throw new Error("no app encloses this component");
  return workspace;
}

/** Reads from the workspace, and again whenever its records change. The shell shows the wait and any error. */
export function useData<Data>(
  key: readonly unknown[],
  read: (workspace: Workspace) => Promise<Data>,
): Data {
  const workspace = useWorkspace();
  return useSuspenseQuery({ queryKey: key, queryFn: () => read(workspace) }).data;
}

/** Changes the workspace, and then refreshes all data on the page. Show its `error` with `ErrorNotice`. */
export function useAction<Result, Input = void>(
  act: (workspace: Workspace, input: Input) => Promise<Result>,
): UseMutationResult<Result, Error, Input> {
  const workspace = useWorkspace();
  const queries = useQueryClient();
  return useMutation({
    mutationFn: (input: Input) => act(workspace, input),
    onSuccess: () => queries.invalidateQueries(),
  });
}
