/** Pairs of configurations that differ a little, and the steps that each pair needs. */
import fc from "fast-check";
import type { Value, Resource } from "../../../katas/operations/infrastructure-plan/stub.ts";

export interface Change {
  current: Resource[];
  desired: Resource[];
  immutable: string[];
}

const KEYS = ["parent", "link", "zone"];
const NAMES = ["a", "b", "c", "d", "e"];

/** A number becomes a reference to an earlier resource, which rules out cycles. */
export function changes(values: (string | number)[], names = NAMES): fc.Arbitrary<Change> {
  const cell = fc.constantFrom(undefined, ...values);
  const row = fc.record({
    cells: fc.tuple(cell, cell, cell),
    edit: fc.tuple(fc.nat(5), cell),
    missingFrom: fc.constantFrom("", "", "", "", "current", "desired"),
    position: fc.nat(9),
  });
  return fc
    .tuple(
      fc.array(row, { maxLength: 5 }),
      fc.subarray(KEYS),
      fc.constantFrom(false, false, false, true),
    )
    .map(([rows, immutable, isFlipped]) => {
      const build = (side: string): Resource[] => {
        const present = rows
          .map((it, i) => ({ ...it, name: names[i]! }))
          .filter(({ missingFrom }) => missingFrom !== side);
        if (side === "desired" && isFlipped) present.reverse();
        return present
          .map(({ name, cells, edit, position }, i) => {
            const entries = KEYS.flatMap((key, k): [string, Value][] => {
              const value = side === "desired" && edit[0] === k ? edit[1] : cells[k];
              if (typeof value === "string") return [[key, value]];
              return value === undefined || value > i
                ? []
                : [[key, { ref: present[i - value]!.name }]];
            });
            if (side === "desired") entries.reverse();
            return { position, resource: { name, attrs: Object.fromEntries(entries) } };
          })
          .sort((a, b) => a.position - b.position)
          .map(({ resource }) => resource);
      };
      return { current: build("current"), desired: build("desired"), immutable };
    });
}

/** Each resource refers to the next, and the last one moves to another zone. */
export function movedChain(length: number): Change {
  const build = (zone: string): Resource[] =>
    Array.from({ length }, (_, i): Resource => ({
      name: `r${i}`,
      attrs: i + 1 < length ? { parent: { ref: `r${i + 1}` } } : { zone },
    }));
  return { current: build("east"), desired: build("west"), immutable: ["parent", "zone"] };
}

/** Follows the rules word for word, and remembers nothing. */
export function naiveSteps({ current, desired, immutable }: Change): string[] {
  function actionsOf(name: string): string[] {
    const [old, wanted] = [current, desired].map(
      (list) => list.find((it) => it.name === name)?.attrs,
    );
    if (!old) return ["create"];
    if (!wanted) return ["delete"];
    const changed = KEYS.filter((key) => {
      const value = wanted[key];
      return (
        JSON.stringify(value) !== JSON.stringify(old[key]) ||
        (typeof value === "object" && actionsOf(value.ref).includes("create"))
      );
    });
    if (changed.some((key) => immutable.includes(key))) return ["delete", "create"];
    return changed.length > 0 ? ["update"] : [];
  }
  const names = new Set([...current, ...desired].map(({ name }) => name));
  return [...names].flatMap((name) => actionsOf(name).map((action) => `${action} ${name}`)).sort();
}
