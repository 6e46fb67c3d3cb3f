import type { Run, RunOrder } from "../../../graders/designs/index.ts";

/** The value of `--replay` that shows a run's order again, such as `sameSeat/sameMoment/0,1,0`. */
export function runId({ challenge, order }: Run): string {
  return [challenge, order.scenario, order.turns.join()].join("/");
}

/** The challenge and the order in a run's ID. Undefined for any other text. */
export function parseRunId(id: string): { challenge: string; order: RunOrder } | undefined {
  const [, challenge, scenario, turns] = /^([^/]+)\/([^/]+)\/([\d,-]*)$/.exec(id) ?? [];
  if (challenge === undefined || scenario === undefined) return undefined;
  return { challenge, order: { scenario, turns: turns?.match(/-?\d+/g)?.map(Number) ?? [] } };
}
