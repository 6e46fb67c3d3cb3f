import type { Page, PageOptions, Part } from "../../../katas/apis/response-aggregator/stub.ts";

export class PartFailedError extends Error {
  readonly part: string;

  constructor(part: string) {
    super(`${part} failed`);
    this.part = part;
  }
}

/*
 * Idea: each part is a promise that waits for its own needs, and gets only the time that is left.
 *
 * Cost: O(parts + needs). The page takes as long as its slowest chain.
 * Invariant: no load starts after `endMs`, and a load that is still running then is told to abort.
 */
export async function aggregate(parts: readonly Part[], options: PageOptions): Promise<Page> {
  const { scheduler, deadlineMs } = options;
  validate(parts, deadlineMs);
  let endMs = scheduler.now() + deadlineMs;
  const values = new Map<string, Promise<unknown>>();
  const cleanups: (() => void)[] = [];
  const degraded: string[] = [];

  function loadInTime(part: Part, inputs: unknown[]): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const limitMs = Math.min(part.timeoutMs, endMs - scheduler.now());
      if (limitMs <= 0) throw new Error("no time left");
      const controller = new AbortController();
      const giveUp = (): void => {
        reject(new Error("out of time"));
        controller.abort();
      };
      cleanups.push(giveUp, scheduler.after(limitMs, giveUp));
      part.load(inputs, controller.signal).then(resolve, reject);
    });
  }

  async function valueOf(part: Part): Promise<unknown> {
    const inputs = await Promise.all(part.needs.map((need) => values.get(need)!));
    try {
      return await loadInTime(part, inputs);
    } catch {
      if (part.fallback === undefined) throw new PartFailedError(part.name);
      degraded.push(part.name);
      return part.fallback;
    }
  }

  try {
    for (const part of parts) values.set(part.name, valueOf(part));
    const results = await Promise.all(values.values());
    return { data: Object.fromEntries(parts.map(({ name }, i) => [name, results[i]])), degraded };
  } finally {
    // Otherwise the fallback of an aborted part would start its dependents.
    endMs = -Infinity;
    for (const cleanup of cleanups) cleanup();
  }
}

function validate(parts: readonly Part[], deadlineMs: number): void {
  const timesMs = [deadlineMs, ...parts.map(({ timeoutMs }) => timeoutMs)];
  if (!timesMs.every((ms) => Number.isInteger(ms) && ms >= 1)) throw new RangeError("bad time");
  const seen = new Set<string>();
  for (const { name, needs } of parts) {
    if (seen.has(name) || !needs.every((need) => seen.has(need)))
      throw new RangeError(`bad part: ${name}`);
    seen.add(name);
  }
}
