/**
 * The source of `Loose<T>`: a type without the differences that are only form. Arrays, tuples, Maps
 * and Sets become mutable at any depth, a Buffer becomes a Uint8Array, and an error class takes any
 * arguments and has any name. Type parameters become their constraints.
 */
export const LOOSE_TYPES = `
type Opaque = string | number | boolean | bigint | symbol | null | undefined | void
  | ArrayBufferView | ArrayBuffer | Date | RegExp | AbortSignal;
export type Loose<T> =
  unknown extends T ? T
  : T extends Uint8Array ? Uint8Array
  : T extends Opaque ? T
  : T extends Promise<infer V> ? Promise<Loose<V>>
  : T extends readonly unknown[] ? (T[number][] extends T ? Loose<T[number]>[] : LooseItems<T>)
  : T extends ReadonlyMap<infer K, infer V> ? Map<Loose<K>, Loose<V>>
  : T extends ReadonlySet<infer V> ? Set<Loose<V>>
  : T extends abstract new (...args: infer A) => infer I
    ? LooseClass<I extends Error ? any[] : A, I> & LooseMembers<Omit<T, "prototype">>
  : T extends (...args: infer A) => infer R ? (...args: LooseItems<A>) => Loose<R>
  : T extends Error ? ("stack" extends keyof T ? LooseMembers<Omit<T, "name">> : LooseMembers<T>)
  : keyof T extends never ? T
  : LooseMembers<T>;
type LooseItems<T extends readonly unknown[]> = { -readonly [K in keyof T]: Loose<T[K]> };
type LooseMembers<T> = { [K in keyof T]: LooseMember<T[K]> };
// Declared as methods, so that parameters are compared as leniently as those of a class.
type LooseMember<T> = unknown extends T ? T : T extends (...args: infer A) => infer R
  ? { method(...args: LooseItems<A>): Loose<R> }["method"]
  : Loose<T>;
type LooseClass<A extends unknown[], I> = { prototype: Loose<I>; "new"(...args: LooseItems<A>): void };
`;

/** A compiler message without the names and the members that the types above add. */
export function withoutLooseNames(message: string): string {
  const lines = message.split("\n");
  const reasons = lines.filter((line) => !/LooseClass<|property 'prototype'/.test(line));
  return unwrap((reasons.length > 0 ? reasons : lines).join("\n"))
    .replaceAll("'prototype.", "'")
    .replaceAll(/property '"?new"?'/g, "the constructor");
}

function unwrap(text: string): string {
  const unwrapped = text.replaceAll(/\bLoose\w*<((?:[^<>]|<[^<>]*>)*)>/g, "$1");
  return unwrapped === text ? text : unwrap(unwrapped);
}
