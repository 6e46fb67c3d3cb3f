import { UNTIL_HEALED, type CrashPoint, type Fault, type Scenario } from "./scenario.ts";

/** The crash points that `enumerateCrashes` tries. */
export interface CrashRange {
  readonly effects: readonly CrashPoint[];
  /** Each node may crash at any of its first `upTo` effects of each kind. */
  readonly upTo: number;
  /** The maximum number of nodes that crash, once each; default 1. */
  readonly nodes?: number;
  /** How long each is down, in ms, or `FOREVER`. Default `UNTIL_HEALED`. */
  readonly for?: number;
}

/**
 * Yields the scenario with every combination of crash points. For protocols that only crashes can
 * break, a few thousand such runs prove more than sampling. There are (cluster size choose k) x
 * (effects x upTo)^k scenarios for each k from 0 to `nodes`.
 */
export function* enumerateCrashes<Req, Setup>(
  base: Scenario<Req, Setup>,
  { effects, upTo, nodes = 1, for: forMs = UNTIL_HEALED }: CrashRange,
): Generator<Scenario<Req, Setup>> {
  const points = effects.flatMap((effect) => {
    return Array.from({ length: upTo }, (_, nth) => ({ effect, nth }));
  });
  function* extend(faults: readonly Fault[], from: number): Generator<readonly Fault[]> {
    yield faults;
    if (faults.length === nodes) return;
    for (let node = from; node < base.nodes; node += 1) {
      for (const point of points) {
        const crash: Fault = { kind: "crashOn", node, ...point, for: forMs };
        yield* extend([...faults, crash], node + 1);
      }
    }
  }
  for (const faults of extend([], 0)) yield { ...base, faults: [...base.faults, ...faults] };
}
