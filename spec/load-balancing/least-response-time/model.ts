/** The model of `least-response-time`. It applies the rules literally, and follows a free choice. */
import { close, equal, fail, stringify } from "kata/harness";
import { unlessAmong } from "../pools/picks.ts";
import type { Referee } from "../pools/referee.ts";
import { WaitingLine } from "../pools/waiting-line.ts";
import type { Setup } from "./inputs.ts";

interface Backend {
  readonly id: string;
  latency: number;
  samples: number;
  active: number;
}

const scoreOf = ({ latency, active }: Backend): number => latency * (active + 1);

/** Rules 1, 3 and 4: the backends that may be chosen. */
function winners(line: readonly Backend[], alpha: number): Backend[] {
  const least = Math.min(...line.map(scoreOf));
  const near = line.filter((backend) => scoreOf(backend) <= least * (1 + 1e-9));
  if (alpha !== 1 && near.some(({ samples }) => samples > 1)) return near;
  return near.filter((backend) => scoreOf(backend) === least).slice(0, 1);
}

export const byTheRules: Referee<Setup> = (setup) => {
  const { backends, alpha = 0.25, initialMs = 1, failurePenaltyMs = 1_000 } = setup;
  const line = new WaitingLine<Backend>();
  const attempts = new Map<string, { backend: Backend; startMs: number }>();
  const add = (id: string): boolean => line.add({ id, latency: initialMs, samples: 0, active: 0 });
  for (const id of backends) add(id);

  const start = (name: string, startMs: number, chosen: unknown): void => {
    const expected = unlessAmong(
      winners(line.all, alpha).map(({ id }) => id),
      chosen,
    );
    if (expected !== undefined) {
      const scores = line.all.map((each) => `${stringify(each.id)} ${scoreOf(each)}`).join(", ");
      fail(`the backend, with scores ${scores}`, expected, stringify(chosen));
    }
    attempts.delete(name);
    const backend = line.find(chosen as string);
    if (backend === undefined) return;
    line.choose(backend);
    backend.active += 1;
    attempts.set(name, { backend, startMs });
  };

  const finish = (name: string, atMs: number, ok: boolean): void => {
    const attempt = attempts.get(name);
    if (attempt === undefined) return;
    attempts.delete(name);
    const { backend, startMs } = attempt;
    const sample = Math.max(0, atMs - startMs + (ok ? 0 : failurePenaltyMs));
    backend.latency += (backend.samples === 0 ? 1 : alpha) * (sample - backend.latency);
    backend.samples += 1;
    backend.active -= 1;
  };

  return ({ method, args, atMs = 0 }, answer) => {
    const [name, ok] = args as [string, boolean];
    if (method === "add") equal(answer, add(name), "");
    if (method === "remove") equal(answer, line.remove(name), "");
    if (method === "start") start(name, atMs, answer);
    if (method === "finish") finish(name, atMs, ok);
    if (method !== "latency") return;
    const expected = line.find(name)?.latency;
    if (typeof answer === "number" && expected !== undefined) close(answer, expected, "");
    else equal(answer, expected, "");
  };
};
