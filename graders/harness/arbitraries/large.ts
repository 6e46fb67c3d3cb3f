import fc from "fast-check";
import type { Script } from "../script.ts";
import { delayed, instantOf } from "./late.ts";

/**
 * Sizes around the 8-bit and 16-bit boundaries, up to `max`. Use them as rows for `check.vector`.
 */
export function edgeSizes(max = Infinity): number[] {
  return [255, 256, 257, 65_535, 65_536, 65_537].filter((size) => size <= max);
}

/**
 * Strings longer than 64 and 128 KB, for `once`. In the last one, a surrogate pair straddles every
 * even index and a character straddles every multiple of four bytes, so any chunk boundary splits
 * one.
 */
export function longTexts(): fc.Arbitrary<string>[] {
  const texts = [`${"x".repeat(65_536)}y`, `${"x".repeat(131_072)}y`, `a${"😀".repeat(65_536)}`];
  return texts.map((text) => fc.constant(text));
}

/**
 * Scripts of `length` steps, for `once`. Each concatenates many generated scripts and uses the
 * setup of the first, so any step must be valid under any setup. Timed steps continue from where
 * the previous script ended.
 */
export function longScripts<Setup, Step>(
  scripts: fc.Arbitrary<Script<Setup, Step>>,
  length = 1_000,
): fc.Arbitrary<Script<Setup, Step>> {
  return new LongScripts(scripts, length);
}

class LongScripts<Setup, Step> extends fc.Arbitrary<Script<Setup, Step>> {
  readonly #scripts: fc.Arbitrary<Script<Setup, Step>>;
  readonly #length: number;

  constructor(scripts: fc.Arbitrary<Script<Setup, Step>>, length: number) {
    super();
    this.#scripts = scripts;
    this.#length = length;
  }

  generate(random: fc.Random): fc.Value<Script<Setup, Step>> {
    const draw = (): Script<Setup, Step> => this.#scripts.generate(random, undefined).value;
    const first = draw();
    const steps = [...first.steps];
    for (let draws = 0; steps.length < this.#length; draws += 1) {
      if (draws > 100 * this.#length) throw new Error("longScripts: these scripts have no steps");
      const more = draw().steps;
      const [endMs, startMs] = [instantOf(steps.at(-1)), instantOf(more[0])];
      const byMs = endMs === undefined || startMs === undefined ? 0 : endMs - startMs;
      steps.push(...more.map((step) => delayed(step, byMs)));
    }
    return new fc.Value({ ...first, steps: steps.slice(0, this.#length) }, this.#length);
  }

  canShrinkWithoutContext(_value: unknown): _value is Script<Setup, Step> {
    return false;
  }

  /**
   * Removes progressively smaller runs of steps. The context is the size of the last run removed.
   */
  shrink(script: Script<Setup, Step>, lastSize: unknown): fc.Stream<fc.Value<Script<Setup, Step>>> {
    function* shorter(): Generator<fc.Value<Script<Setup, Step>>> {
      const { steps } = script;
      for (let size = Math.min(Number(lastSize), steps.length >> 1); size >= 1; size >>= 1) {
        for (let from = steps.length - size; from >= 0; from -= size) {
          yield new fc.Value({ ...script, steps: steps.toSpliced(from, size) }, size);
        }
      }
    }
    return fc.stream(shorter());
  }
}
