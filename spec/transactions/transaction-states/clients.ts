/** Steps that make the calls of a client, because random transaction numbers would mostly be refused. */
import { errorName, verbatim, withSteps } from "kata/harness";
import type * as Stub from "../../../katas/transactions/transaction-states/stub.ts";
import { type Action, TABLE } from "./model.ts";

/** The errors of the rules are answers. */
function act(db: Stub.TransactionManager, method: Action, ...args: unknown[]): unknown {
  try {
    return db[method](...(args as [number, string, string]));
  } catch (error) {
    const name = errorName(error, {});
    const { state, action, holder } = error as Stub.IllegalTransitionError & Stub.ConflictError;
    if (name === "IllegalTransitionError") return verbatim(`throws ${name}(${state}, ${action})`);
    if (name === "ConflictError") return verbatim(`throws ${name}(${holder})`);
    throw error;
  }
}

export function directly(db: Stub.TransactionManager): object {
  const steps = Object.keys(TABLE).map((it) => [it, act.bind(null, db, it as Action)]);
  return withSteps(db, Object.fromEntries(steps));
}

export function throughClients(db: Stub.TransactionManager, log: (text: string) => void): object {
  const [open, ended] = [new Map<string, number>(), new Map<string, number>()];
  const txOf = (client: string): number => {
    if (open.has(client)) return open.get(client)!;
    const tx = db.begin();
    log(`${client} began transaction ${tx}`);
    open.set(client, tx);
    return tx;
  };
  const end = (client: string, first: Action, then: Action): unknown => {
    if (db.state(txOf(client)) in TABLE[first]) act(db, first, txOf(client));
    const refusal = act(db, then, txOf(client));
    if (refusal !== undefined) return refusal;
    ended.set(client, txOf(client));
    open.delete(client);
    return db.committed();
  };
  return withSteps(db, {
    write: (client: string, key: string, value?: string) =>
      act(db, "write", txOf(client), key, value),
    read: (client: string, key: string) => act(db, "read", txOf(client), key),
    finish: (client: string) => act(db, "finish", txOf(client)),
    fail: (client: string) => act(db, "fail", txOf(client)),
    history: (client: string) => db.history(txOf(client)),
    commit: (client: string) => end(client, "finish", "commit"),
    rollback: (client: string) => end(client, "fail", "rollback"),
    kill: (client: string) => (ended.has(client) ? act(db, "kill", ended.get(client)) : undefined),
    restart(client: string) {
      const tx = ended.has(client) ? act(db, "restart", ended.get(client)) : undefined;
      if (typeof tx === "number" && !open.has(client)) open.set(client, tx);
      return tx;
    },
  });
}
