/** What a buffer is given, and a referee that sorts everything again after each message. */
import fc from "fast-check";
import { type Call, call, equal, type Script } from "kata/harness";
import type { Stamp } from "../../../katas/consensus/logical-clocks/stub.ts";

export interface Setup {
  readonly members: readonly string[];
}
type Arrivals = Script<Setup, Call<"add" | "observe">>;

export const add = (time: number, node: string, item: unknown = `${node}${time}`): Call<"add"> =>
  call("add", { time, node }, item);
export const observe = (time: number, node: string): Call<"observe"> =>
  call("observe", { time, node });

/**
 * Each member's times increase, and the members are interleaved at random. Not `scripts`, which keeps
 * one time for all calls: here, members must lag behind each other.
 */
export function arrivals(...groups: string[][]): fc.Arbitrary<Arrivals> {
  const move = fc.record({
    from: fc.nat(11),
    gap: fc.constantFrom(1, 2, 3, 8),
    isHeartbeat: fc.constantFrom(false, false, true),
  });
  const moves = fc.array(move, { minLength: 1, maxLength: 30, size: "max" });
  return fc.tuple(fc.constantFrom(...groups), moves).map(([members, drawn]) => {
    const times = members.map(() => 0);
    const steps = drawn.toReversed().map(({ from, gap, isHeartbeat }) => {
      const i = from % members.length;
      times[i]! += gap;
      return (isHeartbeat ? observe : add)(times[i]!, members[i]!);
    });
    return { setup: { members }, steps };
  });
}

const crowd = Array.from({ length: 64 }, (_, i) => `n${i}`);

export const rareArrivals: Arrivals[] = [
  {
    setup: { members: ["a", "b"] },
    steps: [
      ...[0, "", false, null, undefined].map((it, i) =>
        call("add", { time: i + 1, node: "a" }, it),
      ),
      add(2 ** 32, "a"),
      add(1e15, "b"),
      observe(1e15, "a"),
    ],
  },
  {
    setup: { members: ["a", "b"] },
    steps: [...Array.from({ length: 400 }, (_, i) => add(i + 1, "a")), observe(400, "b")],
  },
  { setup: { members: crowd }, steps: crowd.map((node) => add(1, node)) },
  // Items that are lists, or equal to each other.
  {
    setup: { members: ["a", "b"] },
    steps: [
      ...[[1, 2], [], "x", "x", { time: 1 }].map((it, i) => add(i + 1, "a", it)),
      add(5, "b", [[3]]),
    ],
  },
  // Ties at large times, in both orders of arrival.
  ...[
    ["a", "b", "c"],
    ["c", "b", "a"],
  ].map((members) => ({
    setup: { members },
    steps: [2 ** 31, 2 ** 32, 1e15 - 1, 1e15].flatMap((time) =>
      members.map((node) => add(time, node)),
    ),
  })),
  // Time 11 of n1 is not time 1 of n11.
  {
    setup: { members: ["n1", "n11"] },
    steps: [add(11, "n1", "x"), add(1, "n11", "y"), observe(11, "n11")],
  },
];

export function bufferReferee({ members }: Setup): (step: Call, answer: unknown) => void {
  const heard = new Map(members.map((member) => [member, 0]));
  let waiting: (Stamp & { item: unknown })[] = [];
  return ({ method, args: [first, item] }, answer) => {
    const stamp = first as Stamp;
    heard.set(stamp.node, stamp.time);
    if (method === "add") waiting.push({ ...stamp, item });
    const times = [...heard.values()];
    const due = waiting.filter((it) => times.every((time) => time >= it.time));
    waiting = waiting.filter((it) => !due.includes(it));
    due.sort((a, b) => a.time - b.time || (a.node < b.node ? -1 : 1));
    const from = [...heard].map(([node, time]) =>
      time === 0 ? `nothing from ${node}` : `${node} up to time ${time}`,
    );
    const items = due.map((it) => it.item);
    equal(answer, items, `the buffer has heard ${from.join(", ")}`);
  };
}
