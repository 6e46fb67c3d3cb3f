/** Judges each answer against a fresh instance with the same nodes. */
import { equal, type Step } from "kata/harness";
import type { Rendezvous } from "../../../katas/partitioning/rendezvous-hashing/stub.ts";
import { HASHES, type Member, type Setup } from "./inputs.ts";

type Build = (hash: (text: string) => number, members: Member[]) => Rendezvous;

export function againstFresh(build: Build, { hash }: Setup): (step: Step, answer: unknown) => void {
  const own = new Map<string, number>();
  return ({ method, args }: Step, answer: unknown) => {
    const [text, number] = args as [string, number?];
    if (method === "set") return void own.set(text, number ?? 1);
    if (method === "remove") return equal(answer, own.delete(text), "");
    const names = [...own.keys()].sort();
    if (method === "nodes") return equal(answer, names, "");
    const all = build(
      HASHES[hash],
      names.map((name): Member => [name, own.get(name)!]),
    ).rank(text);
    const fresh = "the full ranking of a fresh instance with these nodes";
    equal(all.toSorted(), names, `${fresh}, sorted`);
    for (const weight of hash === "constant" ? new Set(own.values()) : []) {
      const isTied = (name: string): boolean => own.get(name) === weight;
      equal(all.filter(isTied), names.filter(isTied), `weight ${weight} in ${fresh}`);
    }
    equal(answer, method === "pick" ? all[0] : all.slice(0, number), `against ${fresh}`);
  };
}
