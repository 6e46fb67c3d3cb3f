/** What the traitors do, as data that shrinks. Messages are bits, so a plot can be any strategy. */
import fc from "fast-check";
import { SeededRandom } from "kata/kit";
import type { Bit } from "../../../katas/consensus/byzantine-agreement/stub.ts";

export interface Lie {
  readonly round: number;
  readonly from: number;
  /** What each process hears. */
  readonly says: readonly (Bit | null)[];
}

export interface Plot {
  readonly f: number;
  readonly inputs: readonly (Bit | "traitor")[];
  readonly lies: readonly Lie[];
}

export type Size = readonly [n: number, f: number];

export const roundsFor = (f: number): number => 3 * (f + 1);

function draw([n, f]: Size, seed: number, isUnanimous: boolean): Plot {
  const random = new SeededRandom(seed);
  const below = (limit: number): number => Math.floor(random.next() * limit);
  const bit = (): Bit => (below(2) === 0 ? 0 : 1);
  const common = bit();
  const inputs = Array.from({ length: n }, (): Bit | "traitor" => (isUnanimous ? common : bit()));
  // Kings are usually counted from one end, and traitors do the most harm as kings.
  const seats = [() => below(f + 1), () => n - 1 - below(f + 1), () => below(n)];
  const seat = seats[Math.max(0, below(5) - 2)]!;
  for (let left = below(8) === 0 ? below(f + 1) : f; left > 0;) {
    const id = seat();
    if (inputs[id] !== "traitor") left -= 1;
    inputs[id] = "traitor";
  }
  // Independent lies cancel out, so the traitors tell the same ones, and often repeat them.
  const lies: Lie[] = [];
  const habit = inputs.map((input) => (input === "traitor" || below(4) === 0 ? bit() : input));
  const whim = below(4);
  for (let round = 1; round <= roundsFor(f); round += 1) {
    const says = below(3) < whim ? inputs.map(() => (below(6) === 0 ? null : bit())) : habit;
    inputs.forEach((input, from) => input === "traitor" && lies.push({ round, from, says }));
  }
  return { f, inputs, lies };
}

function printable(plot: Plot): Plot {
  const { f, inputs, lies } = plot;
  const format = ({ round, from, says }: Lie): string => {
    const heard = says.map((bit, to) => (inputs[to] === "traitor" ? "." : (bit ?? "-")));
    return `round ${round}: p${from} says ${heard.join(" ")}`;
  };
  const text = () =>
    [`n = ${inputs.length}, f = ${f}`, `inputs ${inputs.join(", ")}`, ...lies.map(format)].join(
      "; ",
    );
  return Object.assign(plot, { [fc.toStringMethod]: text });
}

/** Draws a plot from one seed, which is fast, and shrinks it by taking lies away. */
class Plots extends fc.Arbitrary<Plot> {
  readonly #make: (seed: number) => Plot;

  constructor(make: (seed: number) => Plot) {
    super();
    this.#make = make;
  }

  generate(random: fc.Random): fc.Value<Plot> {
    return new fc.Value(printable(this.#make(random.nextInt(0, 2 ** 30))), undefined);
  }

  canShrinkWithoutContext(value: unknown): value is Plot {
    return typeof value === "object" && value !== null && "lies" in value;
  }

  shrink(plot: Plot): fc.Stream<fc.Value<Plot>> {
    const fewer = plot.lies.map((_, i) => printable({ ...plot, lies: plot.lies.toSpliced(i, 1) }));
    return fc.Stream.of(...fewer.map((each) => new fc.Value(each, undefined)));
  }
}

const bitsOf = (text: string): Bit[] => Array.from(text, (digit) => (digit === "1" ? 1 : 0));

/**
 * p0 and p1 make some processes sure of a bit, and then turn the others against it. A row has the
 * five honest inputs, and then what those processes are told in each round.
 */
export const turnarounds: fc.Arbitrary<Plot>[] = [
  "11110 00011 10000 00011 00001 11100 11110 11100 00011 01111",
  "10000 11000 11100 11100 11100 11110 10000 00001 01111 00000",
  "11000 11110 10000 00011 10000 00111 11111 00111 01111 00001",
].map((row) => {
  const [inputs = [], ...rounds] = row.split(" ").map(bitsOf);
  const lies = rounds.flatMap((told, i) =>
    [0, 1].map((from): Lie => ({ round: i + 1, from, says: [null, null, ...told] })),
  );
  return fc.constant<Plot>(printable({ f: 2, inputs: ["traitor", "traitor", ...inputs], lies }));
});

/** Two groups of 2f + 1 share only the traitor, which backs 0 before p1 and 1 before the rest. */
export const twoQuorums: fc.Arbitrary<Plot> = fc.constant<Plot>(
  printable({
    f: 1,
    inputs: ["traitor", 0, 0, 1, 1],
    lies: [4, 5].map((round): Lie => ({ round, from: 0, says: [null, 0, 1, 1, 1] })),
  }),
);

export function plots(sizes: readonly Size[], isUnanimous = false): fc.Arbitrary<Plot> {
  return new Plots((seed) => draw(sizes[seed % sizes.length]!, seed, isUnanimous));
}
