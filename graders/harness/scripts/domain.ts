import type fc from "fast-check";

/** The values that one argument or option can take. Make one with `arg`. */
export interface Domain<T = unknown> {
  /** What most calls use, simplest first. Failures shrink toward the first. */
  readonly usual: readonly T[];
  /** Values that attempts forget. Each is tried in every position that has this domain. */
  readonly edges: readonly T[];
  /** The value that makes a call touch the most data, or a setup hold the most. */
  readonly largest: T;
  /** How many of the usual values the short sequences go through. */
  readonly enumerated: number;
  /** Set by the function of `arg` that has this name. */
  readonly role?: "key" | "id" | "number" | "value" | "instant";
  /** More values, which only swarm runs draw. */
  readonly wide?: fc.Arbitrary<T> | undefined;
  /** Whether swarm runs may make up keys. */
  readonly isAnyString?: boolean | undefined;
  /** Whether a polish property may pass the empty string as this key. */
  readonly mayBeEmpty?: boolean;
  /** Set for an options object. */
  readonly fields?: Fields;
}

/** A domain, or a plain list of usual values. */
export type Choices<T = unknown> = Domain<T> | readonly T[];

export type Fields = Readonly<Record<string, Domain>>;

/** Stands for an argument or option that is left out. */
export const ABSENT: unique symbol = Symbol("absent");

export function domainOf<T>(choices: Choices<T>): Domain<T> {
  if ("usual" in choices) return choices;
  if (choices.length === 0) throw new RangeError("a list of choices must not be empty");
  return { usual: choices, edges: [], largest: choices.at(-1) as T, enumerated: 1 };
}

export function fieldsOf(choices: object): Fields {
  return mapFields(choices as Record<string, Choices>, domainOf) as Fields;
}

/** Usual values first, so that the position of a value says how odd it is. */
export function valuesOf<T>({ usual, edges }: Domain<T>): T[] {
  const all = [...usual, ...edges];
  return all.filter((value, i) => all.findIndex((other) => Object.is(other, value)) === i);
}

/** Builds an object field by field, and leaves out those that are `ABSENT`. */
export function mapFields<Field>(
  fields: Readonly<Record<string, Field>>,
  valueOf: (field: Field, name: string, index: number) => unknown,
): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(fields)
      .map(([name, field], index) => [name, valueOf(field, name, index)] as const)
      .filter(([, value]) => value !== ABSENT),
  );
}

/** "A" to "Z", then "A1" and so on. */
export function nthId(index: number): string {
  return String.fromCodePoint(65 + (index % 26)) + (index < 26 ? "" : Math.floor(index / 26));
}
