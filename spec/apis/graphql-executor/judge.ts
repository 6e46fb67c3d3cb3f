/**
 * Runs a case in virtual time, and compares what happened with the model.
 * It does not use `timelines`: the input is a schema and a query for one call, and its promises also
 * sit in lists and properties, mixed with plain values.
 */
import { equal, holds, stringify } from "kata/harness";
import { play } from "kata/harness/async";
import type * as Stub from "../../../katas/apis/graphql-executor/stub.ts";
import type { Case } from "./case.ts";
import type { Expected } from "./model.ts";
import { Server } from "./server.ts";

interface Played extends Pick<Server, "calls" | "overlaps"> {
  /** The input that was modified, or "". */
  readonly changed: string;
  readonly result: Stub.ExecutionResult;
}

/** Runs until nothing more can happen, and checks rule 11. */
export async function run(execute: typeof Stub.execute, given: Case): Promise<Played> {
  let server!: Server;
  let returned = "";
  const { all } = await play(({ scheduler, calls, story }) => {
    server = new Server(given, scheduler);
    void calls.start("execute()", async () => {
      const result = await execute(server.schema, given.operation, server.root, server.context);
      returned = JSON.stringify(result);
      story.push(`execute() -> ${returned} at ${scheduler.now()} ms`);
      return result;
    });
  });
  const { state, error, value } = all[0]!;
  holds(state === "returned", "execute()", "resolves", `rejects: ${String(error)}`);
  holds(typeof value === "object" && value !== null, "execute()", "a result", returned);
  const later = JSON.stringify(value);
  holds(later === returned, "the result, after all resolvers have settled", returned, later);

  return {
    result: value as Stub.ExecutionResult,
    calls: server.calls,
    overlaps: server.overlaps,
    changed: server.changed(),
  };
}

/** Every null has a reported cause, and every report is of a real failure. */
export function judgeErrors({ result }: Played, { failures, nulled }: Expected): void {
  if (failures.size === 0) return equal("errors" in result, false, '"errors" in result');
  const failed = `one of ${[...failures.keys()].join(" ")}`;
  const reported = new Set<string>();
  for (const { message, path } of result.errors ?? []) {
    const at = JSON.stringify(path);
    holds(failures.has(at), "the path of an error", failed, at);
    holds(!reported.has(at), `errors at ${at}`, "one", "several");
    reported.add(at);
    const thrown = failures.get(at);
    if (thrown === undefined) judgeMessage(message, `the message at ${at}`);
    else equal(message, thrown, `the message at ${at}`);
  }
  const actual = [...reported].join(" ") || "no errors";
  for (const { path, causes } of nulled) {
    const wanted = causes.map((cause) => JSON.stringify(cause));
    const isExplained = wanted.some((cause) => reported.has(cause));
    const what = `an error for the null at ${JSON.stringify(path)}`;
    holds(isExplained, what, `one at ${wanted.join(" or ")}`, actual);
  }
}

export function judgeMessage(message: unknown, what: string): void {
  holds(typeof message === "string" && message !== "", what, "non-empty text", stringify(message));
}

export function judgeCalls({ calls }: Played, expected: Expected): void {
  if (!expected.hasPropagated) equal(calls.toSorted(), expected.calls, "the resolver calls");
}
