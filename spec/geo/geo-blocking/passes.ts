/** Inputs for passes: secrets, licenses that meet, and a viewer's edits. */
import fc from "fast-check";
import { awkward } from "kata/harness";
import { hash32 } from "kata/kit";
import type { License, Sign } from "../../../katas/geo/geo-blocking/stub.ts";

interface PassStory {
  licenses: License[];
  issuedMs: number;
  ttlMs: number;
}

export function signWith(secret: number): Sign {
  return (text) =>
    [secret, -secret].map((seed) => hash32(text, seed).toString(16).padStart(8, "0")).join("");
}

const licenseOf = (
  fromMs: number,
  untilMs: number,
  countries = ["FR"],
  titleId = "film",
): License => ({ titleId, countries, fromMs, untilMs });

export const passStories: fc.Arbitrary<PassStory> = fc
  .tuple(
    fc.constantFrom(0, 1_700_000_000_123),
    fc.array(
      fc.tuple(
        fc.nat(12),
        fc.constantFrom(1, 2, 3, 7, Infinity),
        fc.subarray(["FR", "JP"], { minLength: 1 }),
        fc.constantFrom("film", "film", "Film"),
      ),
      { maxLength: 7 },
    ),
    fc.nat(12),
    awkward.timeMs(1, 1e10),
  )
  .map(([epochMs, rows, atMs, ttlMs]) => ({
    licenses: rows.map(([fromMs, lengthMs, countries, titleId]) =>
      licenseOf(epochMs + fromMs, epochMs + fromMs + lengthMs, countries, titleId),
    ),
    issuedMs: epochMs + atMs,
    ttlMs,
  }));

/** Renewals out of order, a license inside another, and a gap of 1 ms that only Japan covers. */
export const renewals: fc.Arbitrary<PassStory> = fc.constant({
  licenses: [
    licenseOf(20, 31),
    licenseOf(9, 20),
    licenseOf(0, 9),
    licenseOf(11, 13),
    licenseOf(31, 32, ["JP"]),
    licenseOf(32, 50),
  ],
  issuedMs: 5,
  ttlMs: 97,
});

/** The pass cut short, or with one character replaced or inserted, at every position. */
export function editsOf(pass: string): string[] {
  return pass.split("").flatMap((_, at) => {
    const head = pass.slice(0, at);
    return [head, `${head}9${pass.slice(at + 1)}`, `${head}9${pass.slice(at)}`];
  });
}
