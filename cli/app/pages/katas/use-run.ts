import { useState } from "react";
import type { CallOptions } from "../../../workspace/api/operation.ts";

interface RunState<Result, Update> {
  readonly updates?: readonly Update[];
  readonly result?: Result;
  readonly error?: Error;
  /** Present while it runs. */
  readonly cancel?: () => void;
}

export interface Run<Result, Update = never> extends RunState<Result, Update> {
  /** Does nothing while it runs. */
  readonly start: () => void;
}

/** A long operation that reports its progress and can be cancelled. */
export function useRun<Result, Update = never>(
  task: (options: CallOptions<Update>) => Promise<Result>,
): Run<Result, Update> {
  const [state, setState] = useState<RunState<Result, Update>>({});
  const start = (): void => {
    if (state.cancel !== undefined) return;
    const controller = new AbortController();
    const { signal } = controller;
    const cancel = (): void => {
      controller.abort();
      setState({});
    };
    const show = (next: typeof state): void => {
      if (!signal.aborted) setState(next);
    };
    let updates: Update[] = [];
    const onUpdate = (update: Update): void =>
      show({ cancel, updates: (updates = [...updates, update]) });
    show({ cancel });
    task({ signal, onUpdate }).then(
      (result) => show({ result }),
      (error: unknown) => show({ error: error as Error }),
    );
  };
  return { ...state, start };
}
