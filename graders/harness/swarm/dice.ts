import type fc from "fast-check";
import { SeededRandom } from "../../kit/seeded-random.ts";

/** The random decisions of one swarm script. */
export class Dice extends SeededRandom {
  readonly #random: fc.Random;

  constructor(random: fc.Random) {
    super(random.nextInt(0, 2 ** 31 - 1));
    this.#random = random;
  }

  chance(probability: number): boolean {
    return this.next() < probability;
  }

  oneOf<T>(values: readonly T[]): T {
    return values[this.below(values.length)] as T;
  }

  /** One to `max` results of `draw`. */
  few<T>(max: number, draw: () => T): T[] {
    return Array.from({ length: 1 + this.below(max) }, draw);
  }

  sample<T>(generator: fc.Arbitrary<T>): T {
    return generator.generate(this.#random, undefined).value;
  }
}
