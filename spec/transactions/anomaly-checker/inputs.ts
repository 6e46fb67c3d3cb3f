/** Histories, written as a failure shows them: "A: r(x,0) w(x,5) abort". */
import fc from "fast-check";
import type { Access, Transaction } from "../../../katas/transactions/anomaly-checker/stub.ts";

export function parse(lines: readonly string[]): Transaction[] {
  return lines.map((line) => {
    const [id, ...words] = line.split(" ");
    const accesses = (letter: string): Access[] =>
      words
        .filter((word) => word.startsWith(`${letter}(`))
        .map((word) => {
          const [key, version] = word.slice(2, -1).split(",");
          return { key: key!, version: Number(version) };
        });
    return {
      id: id!.slice(0, -1),
      committed: !words.includes("abort"),
      reads: accesses("r"),
      writes: accesses("w"),
    };
  });
}

interface Shape {
  /** Whether versions follow one order of the transactions, and reads see only earlier commits. */
  readonly orderly: boolean;
  readonly keys?: readonly string[];
  readonly ids?: readonly string[];
  /** Every version is a multiple of this. */
  readonly stride?: number;
}

export function histories({
  orderly,
  keys = ["x", "y", "z"],
  ids = ["A", "B", "C", "D", "E"],
  stride = 1,
}: Shape): fc.Arbitrary<string[]> {
  const key = fc.constantFrom(...keys);
  const plan = fc.record({
    reads: fc.array(fc.record({ key, back: fc.nat(3) }), { maxLength: 2 }),
    writes: fc.uniqueArray(fc.record({ key, delay: fc.nat(orderly ? 0 : 1) }), {
      maxLength: 2,
      selector: (it) => it.key,
    }),
    aborts: fc.constantFrom(false, false, false, false, true),
    listedFirst: fc.boolean(),
  });
  return fc.array(plan, { minLength: 2, maxLength: ids.length }).map((plans) => {
    const written = plans.flatMap(({ writes, aborts }, by) =>
      writes.map((it) => ({
        key: it.key,
        by,
        aborts,
        version: stride * (1 + 4 * by + 25 * it.delay),
      })),
    );
    const lines: string[] = [];
    plans.forEach(({ reads, aborts, listedFirst }, i) => {
      const visible = written.filter((it) => (orderly ? it.by < i && !it.aborts : it.by !== i));
      const line = [
        `${ids[i]}:`,
        ...reads.map(
          (read) =>
            `r(${read.key},${visible.filter((it) => it.key === read.key).at(-1 - read.back)?.version ?? 0})`,
        ),
        ...written.filter((it) => it.by === i).map((it) => `w(${it.key},${it.version})`),
        ...(aborts ? ["abort"] : []),
      ];
      lines.splice(listedFirst ? 0 : i, 0, line.join(" "));
    });
    return lines;
  });
}

/** Each transaction depends on the one before, and the first on the last. */
export const ring = (length: number, kind: "ww" | "wr" | "rw"): string[] =>
  Array.from({ length }, (_, i) => {
    const [own, next] = [`k${i}`, `k${(i + 1) % length}`];
    const accesses = {
      ww: `w(${own},2) w(${next},1)`,
      wr: `r(${own},1) w(${next},1)`,
      rw: `w(${own},1) r(${next},0)`,
    };
    return `T${i}: ${accesses[kind]}`;
  });

/** Each transaction reads what the one before wrote, and is followed by a report that read the same. */
export const serial = (length: number): Transaction[] =>
  Array.from({ length }, (_, i) => {
    const version = Math.floor(i / 2);
    const writes = i % 2 === 0 ? [{ key: "x", version: version + 1 }] : [];
    return { id: `T${i}`, committed: true, reads: [{ key: "x", version }], writes };
  });
