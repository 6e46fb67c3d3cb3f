/** What the business, the relays, the consumers and the faults do, and when. */
import fc from "fast-check";
import { awkward, inSwarm, withSweep } from "kata/harness";
import { picks } from "kata/harness/async";

/** `enqueue` lists the keys of one transaction's messages, and `tick` names a relay. */
type Step =
  | { readonly atMs: number; readonly enqueue: readonly string[]; readonly rollsBack?: boolean }
  | { readonly atMs: number; readonly tick: string; readonly publishMs: number };

interface Fault {
  /** Counts the relays' calls to database and broker. */
  readonly atCall: number;
  readonly kind: "rejects" | "crashes";
  readonly isAfterEffect: boolean;
}

export interface Scenario {
  readonly batch: number;
  readonly leaseMs: number;
  readonly steps: readonly Step[];
  readonly faults?: readonly Fault[];
  readonly picks?: readonly number[];
}

const oneOf = fc.constantFrom;
const put = (atMs: number, ...enqueue: string[]): Step => ({ atMs, enqueue });
const tick = (atMs: number, by = "A", publishMs = 5): Step => ({ atMs, tick: by, publishMs });
const story = (...steps: Step[]): Scenario => ({ batch: 10, leaseMs: 100, steps });

/** Before each tick, a transaction may enqueue something. */
function scenarios(gapsMs: number[], relays = ["A"], publishMs = [5]): fc.Arbitrary<Scenario> {
  const keys = oneOf<string[]>(["a"], [], ["a", "a"], ["a", "b", "a"], ["c", "b", "A", "c"]);
  const rollsBack = oneOf(false, false, false, false, true);
  const turn = fc.tuple(oneOf(...gapsMs), keys, rollsBack, oneOf(...relays), oneOf(...publishMs));
  const steps = fc.array(turn, { minLength: 1, maxLength: 4, size: "max" }).map((turns) => {
    let atMs = -turns[0]![0];
    return turns.flatMap(([gapMs, enqueue, isUndone, by, takesMs]): Step[] => {
      atMs += gapMs;
      const transaction = { atMs, enqueue, ...(isUndone && { rollsBack: true }) };
      return [...(enqueue.length > 0 ? [transaction] : []), tick(atMs, by, takesMs)];
    });
  });
  return fc.record({
    batch: inSwarm(oneOf<number>(10, 3, 1), awkward.count(1, 12)),
    leaseMs: inSwarm(fc.constant<number>(100), fc.integer({ min: 90, max: 130 })),
    steps,
  });
}

const backlog = Array.from({ length: 270 }, (_, i) => (i % 4 === 0 ? `k${i}-` : "a"));
const idleTicks = Array.from({ length: 310 }, (_, atMs) => tick(atMs, "A", 0));
export const calm = withSweep(scenarios([60]), () => [
  { batch: 1e9, leaseMs: 1e9, steps: [put(0, ...backlog)] },
  story(...idleTicks, put(400, "a"), tick(400)),
]);

/** Random faults, and then one before and after each call of a tick. */
export function faulty(kind: Fault["kind"], gapsMs: number[]): fc.Arbitrary<Scenario> {
  const every = [2, 1, 3, 4, 5, 6, 8].flatMap((atCall) =>
    [false, true].map((isAfterEffect): Fault => ({ atCall, kind, isAfterEffect })),
  );
  const random = fc
    .tuple(scenarios(gapsMs), fc.array(oneOf(...every), { minLength: 1, maxLength: 2 }))
    .map(([scenario, faults]): Scenario => ({ ...scenario, faults }));
  const twoTicks = story(put(0, "a", "b", "a"), tick(0), tick(gapsMs[0]!));
  return withSweep(random, () => every.map((fault) => ({ ...twoTicks, faults: [fault] })));
}

export const rivals = withSweep(
  fc
    .tuple(scenarios([0, 7, 99, 100], ["A", "B", "C"], [10, 120]), picks())
    .map(([scenario, order]): Scenario => ({ ...scenario, picks: order })),
  () => [
    // A overruns its lease: it ends while B publishes, or after B has emptied the outbox.
    story(put(0, "a"), tick(0, "A", 110), put(100, "b"), tick(100, "B", 40), tick(120, "C")),
    story(put(0, "a"), tick(0, "A", 200), tick(100, "B"), put(150, "b")),
    // The last millisecond of a lease and the first after it, a month later.
    ...[99, 100].map((ms) =>
      story(tick(0), tick(1, "B"), put(3e9, "a"), tick(3e9, "B", 500), tick(3e9 + ms)),
    ),
    // The same with the longest lease.
    ...[1e9 - 1, 1e9].map((atMs) => ({
      ...story(put(0, "a"), tick(0, "A", 2e9), tick(atMs, "B")),
      leaseMs: 1e9,
    })),
    // A's first tick fails and may leave its claim behind. The lease of its second counts anew.
    ...[1, 2, 3].flatMap((atCall) =>
      [false, true].map((isAfterEffect): Scenario => ({
        ...story(put(0, "a"), tick(0), put(80, "b"), tick(80, "A", 40), tick(110, "B")),
        faults: [{ atCall, kind: "rejects", isAfterEffect }],
      })),
    ),
  ],
);

export const overlapping = scenarios([0, 3]);
export const oddKeys = story(put(0, "__proto__", "constructor", "__proto__", "", " ", ""), tick(0));
export const slowBatch = { ...story(put(0, "a", "b", "c"), tick(0), tick(3, "B")), batch: 2 };

const TROUBLES = [
  "work throws",
  "rejects before the commit",
  "rejects after the commit",
  "only one transaction gets through",
] as const;

export interface Delivery {
  readonly consumer: string;
  readonly id: string;
  /** How many arrive at the same time, each at an inbox of its own. */
  readonly copies?: number;
  readonly trouble?: (typeof TROUBLES)[number] | undefined;
}

export interface Mail {
  readonly keep: number;
  readonly deliveries: readonly Delivery[];
}

function mail(
  ids: string[],
  troubles: Delivery["trouble"][],
  maxLength: number,
): fc.Arbitrary<Mail> {
  const delivery = fc.record({
    consumer: inSwarm<string>(oneOf("mail", "mail", "ship"), oneOf("mail", "Mail", "mail2", "ma")),
    id: oneOf(...ids),
    copies: oneOf(1, 1, 2),
    trouble: oneOf(undefined, undefined, ...troubles),
  });
  const deliveries = fc.array(delivery, { maxLength, size: "max" });
  return fc.record({ keep: oneOf(2, 1, 3, 1e9), deliveries });
}

const toMail = (id: string): Delivery => ({ consumer: "mail", id });
const first = toMail("m1");
export const troubled = withSweep(mail(["m1", "m2"], [...TROUBLES], 8), () =>
  TROUBLES.map((trouble) => ({ keep: 2, deliveries: [{ ...first, trouble }, first, first] })),
);

const LONG_IDS = [...awkward.longKeys(250), "m1", "M1", "m01", "m10"];
/** Each new ID is followed by the oldest that must be remembered. */
const stream = Array.from({ length: 170 }, (_, i) => [i, Math.max(0, i - 4)]).flat();
export const plentiful = withSweep(mail(["m1", "m2", "m3", "0", "M1"], [], 20), () => [
  { keep: 5, deliveries: stream.map((n) => toMail(`m${(n * 37) % 173}`)) },
  { keep: 9, deliveries: [...LONG_IDS, ...LONG_IDS].map(toMail) },
]);

const odd = ["", ":", "/", "-", "|", "\0"].flatMap((glue) => [
  { consumer: `a${glue}b`, id: "c" },
  { consumer: "a", id: `b${glue}c` },
  { consumer: "__proto__", id: "__proto__" },
]);
export const oddNames: Mail = { keep: 9, deliveries: odd };
const alike = ["", " ", "a", "a ", "é", "e\u0301", ...awkward.longKeys(4_201)].flatMap((name) => [
  { consumer: "", id: name },
  { consumer: name, id: "m1" },
]);
export const alikeNames: Mail = { keep: 20, deliveries: [...alike, ...alike] };
export const twoMessages: Mail = { keep: 2, deliveries: ["m1", "m2", "m1"].map(toMail) };
