/** Budgets of `expiring-counter`. */
import { defineBench, inBatches } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/rate-limiting/expiring-counter/stub.ts";

type Subject = typeof Stub;
const KEYS = 20_000;
const pages = Array.from({ length: KEYS }, (_, i) => `/page/${i}`);

export const bench = defineBench<Subject>("expiring-counter", {
  workloads: [
    {
      id: "hits",
      rule: 9,
      what: "2,000 hits on 200 keys, then the next of 60 slots",
      maxRatio: 30,
      setup: (subject) => {
        const { clock, counter } = open(subject, 60);
        return () => {
          for (let i = 0; i < 2_000; i += 1) counter.hit(pages[i % 200]!);
          clock.advance(1);
        };
      },
    },
  ],
  growth: [
    {
      id: "slots-grow",
      rule: 9,
      what: "another hit in the same slot, by number of slots",
      sizes: [100, 1_000, 10_000],
      maxExcess: 0.45,
      setup: (subject, size) => {
        const counter = busy(subject, size);
        return () => {
          for (let i = 0; i < 1_000; i += 1) counter.hit("/home");
        };
      },
    },
    {
      id: "reads-grow",
      rule: 9,
      what: "a count and a total, by number of busy slots",
      sizes: [10, 100, 1_000],
      // The reference is linear here. Constant overhead flattens its slope, but not a tight loop's.
      maxExcess: 0.6,
      setup: (subject, size) => {
        const counter = busy(subject, size);
        return inBatches(
          pages,
          50,
          () => counter.count("/home", size - 1) + counter.total(size - 1),
        );
      },
    },
    {
      id: "keys-grow",
      rule: 9,
      what: "an overflowing hit and each read, by number of tracked keys",
      sizes: [50, 500, 5_000],
      maxExcess: 0.45,
      setup: (subject, size) => {
        const { counter } = open(subject, 5, size);
        for (const page of pages.slice(0, size)) counter.hit(page);
        return inBatches(pages.slice(-1_000), 200, (page) => {
          counter.hit(page);
          return counter.count(pages[0]!) + counter.total() + counter.keys();
        });
      },
    },
    {
      id: "silence-grows",
      rule: 9,
      what: "a hit, by number of silent slots before it",
      sizes: [100, 1_000, 10_000],
      maxExcess: 0.45,
      setup: (subject, size) => {
        const { clock, counter } = open(subject, 5);
        return inBatches(pages.slice(0, 100), 100, (page) => {
          clock.advance(size);
          counter.hit(page);
        });
      },
    },
  ],
  memory: [
    {
      id: "hot-key",
      rule: 10,
      what: "a hit on a busy key",
      elements: 200_000,
      maxBytes: 1,
      fill: (subject) => {
        const { counter } = open(subject, 5);
        for (let i = 0; i < 200_000; i += 1) counter.hit("/home");
        return counter;
      },
    },
    {
      id: "expired-keys",
      rule: 10,
      what: "a key that has expired",
      elements: KEYS,
      maxBytes: 10,
      fill: (subject) => {
        const { clock, counter } = open(subject, 5, KEYS);
        for (const page of pages) {
          clock.advance(1);
          counter.hit(page);
        }
        return counter;
      },
    },
    {
      id: "overflow-keys",
      rule: 10,
      what: "a key for which there was no room",
      elements: KEYS,
      maxBytes: 10,
      fill: (subject) => {
        const { counter } = open(subject, 5, 10);
        for (const page of pages) counter.hit(page);
        return counter;
      },
    },
  ],
});

function open({ ExpiringCounter }: Subject, slots: number, maxKeys = 1_000) {
  const clock = new VirtualClock();
  return { clock, counter: new ExpiringCounter({ clock, slotMs: 1, slots, maxKeys }) };
}

/** A counter with a hit on "/home" in every slot. */
function busy(subject: Subject, slots: number): Stub.ExpiringCounter {
  const { clock, counter } = open(subject, slots);
  for (let slot = 0; slot < slots; slot += 1) {
    clock.advance(1);
    counter.hit("/home");
  }
  return counter;
}
