/** Follows membership and commits exactly, and judges the owners by their laws. */
import { type Call, equal, holds } from "kata/harness";
import type { GroupOptions } from "../../../katas/messaging/consumer-groups/stub.ts";

export type Setup = Omit<GroupOptions, "clock">;
type Owners = readonly (string | null)[];

export class Referee {
  generation = 0;
  #owners: Owners;
  readonly #setup: Setup;
  readonly #seenMs = new Map<string, number>();
  readonly #offsets = new Map<number, number>();
  #nowMs = -Infinity;
  #judgedGeneration = 0;

  constructor(setup: Setup) {
    this.#setup = setup;
    this.#owners = Array.from({ length: setup.partitions }, () => null);
  }

  /** What any call does first. */
  expire(clockMs: number): void {
    this.#nowMs = Math.max(this.#nowMs, clockMs);
    const expired = [...this.#seenMs].filter(
      ([, seenMs]) => this.#nowMs - seenMs >= this.#setup.sessionMs,
    );
    for (const [member] of expired) this.#seenMs.delete(member);
    if (expired.length > 0) this.generation += 1;
  }

  /** The right answer to a call, given the owners after it. */
  answer({ method, args }: Call, owners: Owners): unknown {
    const [member, generation, partition, offset] = args as [string, number, number, number];
    const isMember = this.#seenMs.has(member);
    if (method === "owners") return owners;
    if (method === "committed") return this.#offsets.get(args[0] as number) ?? 0;
    if (method === "leave") {
      if (this.#seenMs.delete(member)) this.generation += 1;
      return isMember;
    }
    if (method === "commit") {
      if (!isMember || generation !== this.generation || owners[partition] !== member) return false;
      this.#offsets.set(partition, offset);
    } else if (!isMember) {
      if (method !== "join") return method === "sync" ? null : "unknown";
      this.generation += 1;
    }
    this.#seenMs.set(member, this.#nowMs);
    if (method === "commit") return true;
    if (method === "heartbeat") return generation === this.generation ? "ok" : "rebalanced";
    return {
      generation: this.generation,
      partitions: [...owners.keys()].filter((i) => owners[i] === member),
    };
  }

  judgeOwners(owners: Owners, { isSticky }: { isSticky: boolean }): void {
    const [before, changes] = [this.#owners, this.generation - this.#judgedGeneration];
    [this.#owners, this.#judgedGeneration] = [[...owners], this.generation];
    if (changes === 0) return equal(owners, before, "owners(), when the group has not changed");
    const members = [...this.#seenMs.keys()];
    equal(owners.length, this.#setup.partitions, "the length of owners()");
    const strangers = owners.filter((owner) =>
      members.length === 0 ? owner !== null : !this.#seenMs.has(owner!),
    );
    equal([...new Set(strangers)], [], "owners that are not members");
    const sizesIn = (list: Owners): number[] =>
      members
        .map((member) => list.filter((owner) => owner === member).length)
        .sort((a, b) => b - a);
    const sizes = sizesIn(owners);
    holds(
      members.length === 0 || sizes[0]! - sizes.at(-1)! <= 1,
      "the members' numbers of partitions",
      "at most 1 apart",
      JSON.stringify(sizes),
    );
    if (!isSticky || changes > 1) return;
    // All balanced assignments have these sizes. Pairing largest with largest keeps the most.
    const fewest = sizesIn(before).reduce(
      (sum, size, rank) => sum + Math.max(0, size - sizes[rank]!),
      0,
    );
    const moved = before.filter((owner, i) => this.#seenMs.has(owner!) && owners[i] !== owner);
    equal(moved.length, fewest, "partitions taken from members that stay");
  }
}
