/** A naive manager, which keeps one list of all writes. */
import type { TxState } from "../../../katas/transactions/transaction-states/stub.ts";

/** Rule 1: for each action, the states that allow it and where it leads. */
export const TABLE = {
  read: { active: "active" },
  write: { active: "active" },
  finish: { active: "partially-committed" },
  commit: { "partially-committed": "committed" },
  fail: { active: "failed", "partially-committed": "failed" },
  rollback: { failed: "aborted" },
  kill: { committed: "terminated", aborted: "terminated" },
  restart: { aborted: "terminated" },
} as const;
export type Action = keyof typeof TABLE;

export function naiveManager(initial: readonly (readonly [string, string])[] = []): object {
  const histories: TxState[][] = [];
  const data = new Map<string, string | undefined>(initial);
  let writes: { tx: number; key: string; value: string | undefined }[] = [];
  const begin = (): number => histories.push(["active"]);
  const state = (tx: number): TxState => histories[tx - 1]!.at(-1)!;

  const act = (action: Action, tx: number, key: string, value?: string): unknown => {
    const next = (TABLE[action] as Partial<Record<TxState, TxState>>)[state(tx)];
    if (next === undefined) refuse({ name: "IllegalTransitionError", state: state(tx), action });
    const last = writes.findLast((it) => it.key === key);
    if (action === "read") return last?.tx === tx ? last.value : data.get(key);
    if (action === "write") {
      if (last && last.tx !== tx) refuse({ name: "ConflictError", holder: last.tx });
      return void writes.push({ tx, key, value });
    }
    histories[tx - 1]!.push(next);
    if (action === "commit") for (const it of writes) if (it.tx === tx) data.set(it.key, it.value);
    if (action === "commit" || action === "rollback") writes = writes.filter((it) => it.tx !== tx);
    return action === "restart" ? begin() : undefined;
  };
  return {
    ...Object.fromEntries(Object.keys(TABLE).map((it) => [it, act.bind(null, it as Action)])),
    begin,
    state,
    history: (tx: number) => [...histories[tx - 1]!],
    committed: () =>
      [...data].filter(([, value]) => value !== undefined).sort(([a], [b]) => (a < b ? -1 : 1)),
  };
}

function refuse(fields: object): never {
  throw Object.assign(new Error(), fields);
}
