// @vitest-environment happy-dom
import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { act, renderHook } from "@testing-library/react";
import { createElement } from "react";
import { expect, onTestFinished, test, vi } from "vitest";
import type { OpenKata } from "../../../workspace/api/katas.ts";
import type { Workspace } from "../../../workspace/api/workspace.ts";
import { WorkspaceContext } from "../../data/use-workspace.ts";
import { useAttempt } from "./use-attempt.ts";

test.for(["examples", "grade"] as const)(
  "the %s run only after the save has ended",
  async (run) => {
    const calls: string[] = [];
    const noteRun = async () => void calls.push("ran");
    const value = { katas: { runExamples: noteRun, grade: noteRun } } as unknown as Workspace;
    const client = new QueryClient();
    const kata = { slug: "tally", stub: "", files: [] } as unknown as OpenKata;
    const { result, unmount } = renderHook(() => useAttempt(kata), {
      wrapper: ({ children }) =>
        createElement(
          WorkspaceContext,
          { value },
          createElement(QueryClientProvider, { client }, children),
        ),
    });
    onTestFinished(unmount);
    vi.spyOn(result.current.files, "flush").mockImplementation(async () => {
      await Promise.resolve();
      calls.push("saved");
    });

    await act(async () => result.current[run].start());
    expect(calls).toEqual(["saved", "ran"]);
  },
);
