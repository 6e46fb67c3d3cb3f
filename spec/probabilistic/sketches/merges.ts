/** Histories in which sketches merge again and again: with themselves, while empty, and between reads. */
import type { WorkedCases } from "kata/harness";
import { SeededRandom } from "kata/kit";

interface Merging<Sketch> {
  readonly create: () => Sketch;
  /** Returns a new sketch, or nothing if it changes the first. */
  readonly merge: (one: Sketch, other: Sketch) => Sketch | undefined;
  /** `keys` has each key as often as the sketch should have counted it. */
  readonly judge: (sketch: Sketch, keys: readonly string[], when: string) => void;
}

/** One for each step of the longest history. */
export const MERGED_KEYS: readonly string[] = Array.from({ length: 14 }, (_, i) => `k${i}`);

export function mergeCases<Sketch extends { add(key: string): void }>(
  merging: Merging<Sketch>,
): WorkedCases {
  return {
    "a, b and c start empty, and are added to, combined and read in many orders": () => {
      const random = new SeededRandom(1);
      // Short histories come first, so that a failure is easy to follow.
      for (let steps = 3; steps <= MERGED_KEYS.length; steps += 1) {
        for (let run = 0; run < 20; run += 1) playHistory(merging, steps, random);
      }
    },
  };
}

function playHistory<Sketch extends { add(key: string): void }>(
  { create, merge, judge }: Merging<Sketch>,
  steps: number,
  random: SeededRandom,
): void {
  const all = ["a", "b", "c"].map((name) => ({ name, sketch: create(), keys: [] as string[] }));
  type Named = (typeof all)[number];
  const history: string[] = [];
  const pick = (): Named => all[random.below(all.length)]!;
  const read = ({ name, sketch, keys }: Named): void => {
    judge(sketch, keys, ` of ${name}, after: ${history.join("; ")}`);
    history.push(`read ${name}`);
  };
  for (const key of MERGED_KEYS.slice(0, steps)) {
    const [one, other] = [pick(), pick()];
    if (random.below(5) < 2) {
      one.sketch.add(key);
      one.keys.push(key);
      history.push(`${one.name}.add("${key}")`);
    } else {
      const union = merge(one.sketch, other.sketch);
      const target = union === undefined ? one : pick();
      target.keys = [...one.keys, ...other.keys];
      target.sketch = union ?? one.sketch;
      history.push(
        union === undefined
          ? `${one.name}.merge(${other.name})`
          : `${target.name} = ${one.name}.union(${other.name})`,
      );
    }
    if (random.below(4) === 0) read(pick());
  }
  for (const each of all) read(each);
}
