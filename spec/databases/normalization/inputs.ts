/** Tables for `normalization`, written with one letter per column. */
import fc from "fast-check";
import { inSwarm } from "kata/harness";
import type { Table } from "../../../katas/databases/normalization/stub.ts";

export interface Sketch {
  readonly columns: string;
  readonly dependencies: readonly string[];
}

const LETTERS = "ABCDEFGHIJ";

export function sketch(columns: string, ...dependencies: string[]): Sketch {
  return { columns, dependencies };
}

export function tableOf(
  { columns, dependencies }: Sketch,
  nameOf = (letter: string): string => letter,
): Table {
  const names = (letters: string): string[] => letters.split("").map(nameOf);
  return {
    columns: names(columns),
    dependencies: dependencies.map((arrow) => {
      const [from, to] = arrow.split("→");
      return { from: names(from!), to: names(to!) };
    }),
  };
}

/** Each side has at least `shortest` letters before `tidy` gets them. */
function drawn(
  shortest: number,
  tidy: (from: string[], to: string[]) => string[][],
): fc.Arbitrary<Sketch> {
  const side = (maxLength: number) => fc.array(fc.nat(419), { minLength: shortest, maxLength });
  return fc
    .tuple(
      fc.integer({ min: 3, max: 6 }),
      fc.array(fc.tuple(inSwarm(side(3), side(6)), inSwarm(side(2), side(4))), { maxLength: 7 }),
    )
    .map(([width, arrows]) => {
      const letters = (picks: number[]): string[] => picks.map((n) => LETTERS[n % width]!);
      const sides = arrows.flatMap(([from, to]) => {
        const both = tidy(letters(from), letters(to));
        return both.every(({ length }) => length >= shortest) ? [both] : [];
      });
      return sketch(
        LETTERS.slice(0, width),
        ...sides.map((both) => both.map((list) => list.join("")).join("→")),
      );
    });
}

export const sketches = drawn(1, (from, to) =>
  [from, to.filter((letter) => !from.includes(letter))].map((side) =>
    [...new Set(side)].toSorted(),
  ),
);
export const oddSketches = drawn(0, (from, to) => [from, to]);

/** What random tables rarely hit. */
export const TRICKY = [
  sketch("A"),
  sketch("ABC", "AB→C", "C→B"),
  sketch("ABC", "A→BC", "BC→A"),
  // The partial dependency is in one key only, whichever comes first.
  sketch("ABCD", "A→BC", "BC→A", "B→D"),
  sketch("ABCD", "C→AB", "AB→C", "B→D"),
  // A is part of a key, and reaches D in two steps.
  sketch("ABCD", "A→C", "BC→A", "AC→D"),
  // A part of a key determines a prime column, which 2NF allows.
  sketch("ABCDE", "AB→CD", "C→B", "D→E"),
  // Once C is split off, AE determines D only through a column outside the part.
  sketch("ABCDE", "CE→D", "A→C"),
  sketch("ABCD", "B→A", "C→B"),
  // Either of two dependencies is redundant, but not both.
  sketch("ABC", "A→BC", "B→AC"),
  sketch("ABCD", "A→B", "B→C", "A→C", "C→D"),
  sketch("ABCD", "ABC→D", "A→B", "A→C", "B→C"),
  // Keys of very different sizes.
  sketch("ABCDEFG", "A→BCDEFG", "BCDEFG→A"),
  // What follows within a part has a wider left side than anything given.
  sketch("ABCDEF", "AB→C", "CD→E"),
  sketch("ABCDEFG", "AB→C", "CD→E", "EF→G"),
  // Part of a key determines F, but no given left side shows it.
  sketch("ABCDEF", "A→D", "BD→F", "DE→ABC", "ABC→E"),
  // Several columns on the left are needless, wherever they stand.
  ...["ABEC", "BCAE", "AECB"].map((from) => sketch("ABCDE", "A→BC", `${from}→D`)),
  sketch("ABCDEF", "A→BCD", "ABCDE→F"),
];

export const WIDE = [
  sketch(LETTERS, "I→J", "H→I", "G→H", "F→G", "E→F", "D→E", "C→D", "B→C", "A→B"),
  // 32 keys.
  sketch(LETTERS, "A→B", "B→A", "C→D", "D→C", "E→F", "F→E", "G→H", "H→G", "I→J", "J→I"),
  sketch(LETTERS, "ABCDEFGH→I", "I→A"),
  sketch(
    LETTERS,
    ..."AB→C BC→D CD→E DE→F EF→G FG→H GH→I HI→J J→A AC→E BD→F CE→G DF→H EG→I FH→J I→C G→E ABD→J BH→C EJ→F".split(
      " ",
    ),
  ),
];
