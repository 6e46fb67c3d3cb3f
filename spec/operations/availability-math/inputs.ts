/** Systems and targets for `availability-math`. */
import fc from "fast-check";
import type { System } from "../../../katas/operations/availability-math/stub.ts";
import { componentsOf } from "./model.ts";

type Group = Exclude<System, number>;

export const ALL_KINDS: Group["kind"][] = ["series", "parallel", "atLeast"];
/** Large enough that rounding never matters, so that only `small-numbers` asks for rule 6. */
export const large = fc.constantFrom(0.5, 0.25, 0.375);
export const tiny = fc.constantFrom(1e-20, 3e-17, 1e-15, 7e-12, 1e-9, 1e-5);

export function groups(
  kinds: readonly Group["kind"][],
  parts: fc.Arbitrary<System>,
  maxLength: number,
): fc.Arbitrary<Group> {
  return fc
    .tuple(fc.constantFrom(...kinds), fc.array(parts, { minLength: 1, maxLength }), fc.nat(839))
    .map(([kind, list, n]) =>
      kind === "atLeast" ? { kind, k: 1 + (n % list.length), parts: list } : { kind, parts: list },
    );
}

/** Up to three levels and eight components. */
export function trees(components: fc.Arbitrary<number>): fc.Arbitrary<System> {
  const above = (below: fc.Arbitrary<System>): fc.Arbitrary<System> =>
    groups(ALL_KINDS, fc.oneof({ withCrossShrink: true }, components, below), 3);
  return above(above(above(components))).filter((system) => componentsOf(system).length <= 8);
}

export interface Target {
  readonly replica: number;
  readonly target: number;
  readonly replicas: number;
}

/** The target is written in decimal: `digits`e-`places` to the power of `replicas`, times `permille`. */
export function targets(...permilles: number[]): fc.Arbitrary<Target> {
  return fc
    .record({
      share: fc.constantFrom(
        [1, 1],
        [1, 2],
        [1, 3],
        [2, 1],
        [5, 1],
        [5, 2],
        [3, 2],
        [7, 1],
        [9, 1],
        [99, 2],
      ),
      n: fc.oneof(
        { withCrossShrink: true },
        fc.integer({ min: 1, max: 8 }),
        fc.integer({ min: 1, max: 60 }),
      ),
      permille: fc.constantFrom(...permilles),
    })
    .map(({ share: [digits, places], n, permille }) => ({
      replica: Number(`${digits}e-${places}`),
      target: Number(`${BigInt(digits) ** BigInt(n) * BigInt(permille)}e-${places * n + 3}`),
      replicas: permille < 1_000 ? n + 1 : n,
    }));
}
