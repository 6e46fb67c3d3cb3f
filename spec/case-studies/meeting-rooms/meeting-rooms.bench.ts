/** Budgets of `meeting-rooms`. Right searches differ too much for a ratio, so only their growth is judged. */
import { defineBench, inBatches } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/meeting-rooms/stub.ts";

type Subject = typeof Stub;
const rooms = [2, 2, 4, 8].map((seats, i) => ({ id: `room-${i}`, seats }));
const pairs = rooms.map((_, i) => [`host-${i}`, `guest-${i}`]);

export const bench = defineBench<Subject>("meeting-rooms", {
  workloads: [
    {
      id: "book-and-cancel",
      rule: 10,
      what: "50 refusals, bookings and cancellations beside 2,000 others",
      maxRatio: 30,
      setup: (subject) => bookAndCancel(subject, 2_000),
    },
  ],
  growth: [
    {
      id: "book-grows",
      rule: 10,
      what: "booking and canceling, by number of bookings",
      sizes: [200, 2_000, 20_000],
      maxExcess: 0.45,
      setup: bookAndCancel,
    },
    {
      id: "long-queue",
      rule: 10,
      what: "nextSlot, by number of meetings in its way",
      sizes: [150, 750, 3_750],
      maxExcess: 0.5,
      setup: (subject, size) => searchPast(subject, size, 30),
    },
    {
      id: "long-meetings",
      rule: 10,
      what: "nextSlot, by length of the meetings in its way, in minutes",
      sizes: [10, 100, 1_000],
      maxExcess: 0.45,
      setup: (subject, size) => searchPast(subject, 200, size),
    },
  ],
});

/**
 * Every room is booked for the first half of each hour. Requests all over the calendar are refused. Those
 * that succeed are near its end, so that `splice`, which the rules allow, has little to move.
 */
function bookAndCancel({ MeetingRooms }: Subject, size: number): () => void {
  const office = new MeetingRooms(rooms);
  const hours = size / rooms.length;
  for (let hour = 0; hour < hours; hour += 1) {
    for (const pair of pairs) office.book(hour * 60, hour * 60 + 30, pair);
  }
  const starts = Array.from({ length: 50 }, (_, i) => (((i * 37) % 50) * hours * 60) / 50 + 30);
  const lateFrom = (hours - 10) * 60 + 30;
  return inBatches(starts, 50, (from) => {
    office.book(from - 1, from + 30, pairs[0]!);
    office.cancel(office.book(lateFrom, lateFrom + 30, pairs[0]!)!.id);
  });
}

/** Two people take turns in meetings, with one free minute after each. */
function searchPast({ MeetingRooms }: Subject, meetings: number, minutes: number): () => unknown {
  const office = new MeetingRooms(rooms);
  const pair = pairs[0]!;
  for (let i = 0; i < meetings; i += 1)
    office.book(i * minutes, (i + 1) * minutes - 1, [pair[i % 2]!]);
  return () => office.nextSlot(2, pair, 0);
}
