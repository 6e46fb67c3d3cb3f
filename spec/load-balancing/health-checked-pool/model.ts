/** The model of `health-checked-pool`, and the referees built on it. */
import { equal, fail, stringify, type Step } from "kata/harness";
import { unlessAmong } from "../pools/picks.ts";
import type { Referee } from "../pools/referee.ts";
import type { Setup } from "./inputs.ts";

interface Backend {
  readonly id: string;
  up: boolean;
  draining: boolean;
  readonly results: boolean[];
}

const isPick = ({ method }: Step): boolean => method.startsWith("pick");

/** The backends, with every result of their checks. */
class Pool {
  readonly backends = new Map<unknown, Backend>();
  readonly #setup: Setup;

  constructor(setup: Setup) {
    this.#setup = setup;
    for (const id of setup.backends) this.#add(id);
  }

  /** The backends that may get new work. */
  get eligible(): string[] {
    return [...this.backends.values()]
      .filter(({ up, draining }) => up && !draining)
      .map(({ id }) => id);
  }

  /** Applies any step but a pick, and returns the expected answer. */
  answer({ method, args }: Step): unknown {
    const [id, flag] = args as [string, boolean];
    const backend = this.backends.get(id);
    if (method === "add") return backend === undefined && this.#add(id);
    if (method === "remove") return this.backends.delete(id);
    if (method === "drain") {
      const changes = backend?.draining === !flag;
      if (changes) backend.draining = flag;
      return changes;
    }
    if (backend === undefined) return undefined;
    if (method === "report") this.#report(backend, flag);
    const health = backend.up ? "up" : "down";
    return method === "report" ? health : { health, draining: backend.draining };
  }

  #add(id: string): true {
    this.backends.set(id, { id, up: true, draining: false, results: [] });
    return true;
  }

  #report(backend: Backend, ok: boolean): void {
    const { rise = 2, fall = 3 } = this.#setup;
    const inARow = backend.results.push(ok) - 1 - backend.results.lastIndexOf(!ok);
    if (inARow >= (ok ? rise : fall)) backend.up = ok;
  }
}

/** Rules 1, 2 and 7: every call except `pick`. */
export const facts: Referee<Setup> = (setup) => {
  const pool = new Pool(setup);
  return (step, answer) => {
    if (!isPick(step)) equal(answer, pool.answer(step), "");
  };
};

/** Follows the bindings that the subject makes. `allowedWith` says what a bound session may get. */
function bindings(allowedWith: (bound: string, eligible: string[]) => string[]): Referee<Setup> {
  return (setup) => {
    const { sessionIdleMs = 600_000 } = setup;
    const pool = new Pool(setup);
    const sessions = new Map<unknown, { backend: Backend | undefined; lastMs: number }>();
    let nowMs = 0;
    return (step, answer) => {
      if (!isPick(step)) return void pool.answer(step);
      const [session] = step.args;
      if (session !== undefined) nowMs = Math.max(nowMs, step.atMs!);
      const { backend, lastMs = 0 } = sessions.get(session) ?? {};
      const isUsable = backend?.up === true && pool.backends.get(backend.id) === backend;
      const isBound = isUsable && nowMs - lastMs < sessionIdleMs;
      const expected = unlessAmong(
        isBound ? allowedWith(backend.id, pool.eligible) : pool.eligible,
        answer,
      );
      if (expected !== undefined) {
        fail(
          `the backend, with ${isBound ? "a" : "no"} usable binding`,
          expected,
          stringify(answer),
        );
      }
      if (session !== undefined)
        sessions.set(session, { backend: pool.backends.get(answer), lastMs: nowMs });
    };
  };
}

/** Rules 2 and 4: a backend that may get this request; `undefined` only if there is none. */
export const onlyEligible = bindings((bound, eligible) => [...new Set([bound, ...eligible])]);

/** Rules 4 to 7: a session that is bound goes to its backend. */
export const sticky = bindings((bound) => [bound]);

/** Rule 3: within a run of picks of one kind, the last n cover all n eligible backends. */
export const fair: Referee<Setup> = (setup) => {
  const pool = new Pool(setup);
  const seen = new Set<unknown>();
  let run: unknown[] = [];
  let runKind = "";
  return (step, answer) => {
    const { eligible } = pool;
    const [session] = step.args;
    if (!isPick(step)) {
      pool.answer(step);
      // One call adds or removes at most one eligible backend.
      if (pool.eligible.length !== eligible.length) run = [];
      return;
    }
    if (seen.has(session)) return void (run = []);
    if (session !== undefined) seen.add(session);
    const kind = session === undefined ? "picks without a session" : "picks for new sessions";
    run = kind === runKind ? [...run, answer].slice(-eligible.length) : [answer];
    runKind = kind;
    const missing = eligible.find((id) => !run.includes(id));
    if (run.length < eligible.length || missing === undefined) return;
    fail(`the last ${run.length} ${kind}`, `one of them is ${stringify(missing)}`, stringify(run));
  };
};
