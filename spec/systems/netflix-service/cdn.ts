import type { RequestTo, World } from "kata/harness/system";
import type { Service } from "../../../katas/systems/netflix-service/stub.ts";

export type Fetch = RequestTo<Service, "fetch">;

/** Keeps each segment by its path, for as long as the origin allows. It does not merge its misses. */
export class Cdn {
  readonly #kept = new Map<string, { readonly fetch: Fetch; readonly untilMs: number }>();
  readonly #world: World<Service>;
  #asked = 0;
  #missed = 0;

  constructor(world: World<Service>) {
    this.#world = world;
  }

  /** Infinity if no player asked for anything. */
  get missedPercent(): number {
    return this.#asked === 0 ? Infinity : (100 * this.#missed) / this.#asked;
  }

  /** Misses come from paths that viewers do not share, or from lifetimes that are too short. */
  explainMisses(): string[] {
    const fetches = this.#world.requestsTo("fetch");
    const last = fetches.findLast(({ isAnswered }) => isAnswered);
    if (last === undefined) return ["no player got a segment"];
    const paths = new Set(fetches.map(({ args }) => args.path));
    return [
      `the CDN called fetch ${fetches.length} times, for ${paths.size} different paths`,
      `the last path was ${last.args.path}, with a maxAgeMs of ${last.result?.maxAgeMs}`,
    ];
  }

  /** Calls back with the `fetch` that brought the segment, now or earlier. */
  get(path: string, onSegment: (fetch: Fetch) => void): void {
    const world = this.#world;
    const kept = this.#kept.get(path);
    this.#asked += 1;
    if (kept !== undefined && kept.untilMs > world.nowMs) return onSegment(kept.fetch);
    this.#missed += 1;
    const onAnswer = (segment: Fetch["result"]): void => {
      const maxAgeMs = segment?.maxAgeMs;
      if (typeof maxAgeMs === "number")
        this.#kept.set(path, { fetch, untilMs: world.nowMs + maxAgeMs });
      onSegment(fetch);
    };
    const fetch: Fetch = world.request("fetch", { path }, { onAnswer });
  }

  empty(): void {
    this.#world.announce("the CDN drops what it holds");
    this.#kept.clear();
  }
}
