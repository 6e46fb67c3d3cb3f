/** Scripts of calls for `meeting-rooms`. Meetings are short and crowded, so most of them touch or overlap. */
import fc from "fast-check";
import { arg, call, scripts } from "kata/harness";
import type { Room } from "../../../katas/case-studies/meeting-rooms/stub.ts";
import type { Setup } from "./player.ts";

const times = <Item>(length: number, make: (i: number) => Item): Item[] =>
  Array.from({ length }, (_, i) => make(i));
/** The IDs descend, so that sorting by ID shows. */
const roomsOf = (...sizes: number[]): Room[] =>
  sizes.map((seats, i) => ({ id: "zyxwv"[i]!, seats }));

// As the key, it lets the sweep fill a calendar in ascending and in descending order.
const start = arg.key(times(14, Number), [95, 99, 1e9 - 8]);
const minutes = [1, 2, 3, 4, 8, 2];
const groups = [["ana"], ["ben"], ["cy", "ana"], ["di"], ["ben", "cy"], ["di", "ben", "ana"]];

const crowd = times(300, (i) => `person-${i}`);
/** 300 rooms and attendees, and the ends of every range. */
const largeOffice = {
  setup: {
    rooms: [{ id: "arena", seats: 10_000 }, ...times(300, (i) => ({ id: `room-${i}`, seats: 1 }))],
  },
  steps: [
    ...crowd.map((person, i) => call("bookFor", ((i * 7) % 300) * 2, 1, ["ana", person])),
    call("nextSlot", 2, crowd, 0),
    call("cancel", "#2"),
    call("nextSlot", 3, ["ana"], 0),
    call("agenda", "ana"),
    call("bookFor", 1_000, 1e9 - 1_000, crowd),
    call("bookFor", 0, 1e9, ["ben"]),
    call("bookFor", 1e9 - 1, 1, [crowd[0]]),
    call("nextSlot", 1e9, ["ben"], 1e9),
  ],
};

export const mixed = scripts<Setup>({
  setup: {
    rooms: arg.wide(
      arg.oneOf([roomsOf(3, 2), roomsOf(2), roomsOf(2, 3, 2)], [[]]),
      fc
        .array(fc.integer({ min: 1, max: 4 }), { minLength: 1, maxLength: 5 })
        .map((sizes) => roomsOf(...sizes)),
    ),
  },
  writes: { bookFor: [8, start, minutes, groups], cancel: [3, times(6, (i) => `#${i + 1}`)] },
  reads: { agenda: [2, ["ana", "ben", "cy", "di"]], nextSlot: [2, minutes, groups, start] },
  historySteps: 400,
  stories: [largeOffice],
});

export const crowded = mixed
  .only("bookFor", "cancel", "agenda")
  .with({ setup: { rooms: [roomsOf(3), roomsOf(3, 4, 5)] } });

export const touching = crowded.only("bookFor");

const strangers = times(20, (i) => times(1 + (i % 2), (j) => `p${i + 20 * j}`));
/** Attendees seldom collide, so the rooms decide. */
export const choices = mixed.only("bookFor", "cancel").with({
  setup: { rooms: [roomsOf(3, 3), roomsOf(10, 2, 2), roomsOf(2, 3, 2, 3, 1), roomsOf(3, 3, 3)] },
  writes: { bookFor: [12, start, minutes, strangers] },
  stories: [
    {
      // After the cancellation, "y" was last used at 1, not at 3.
      setup: { rooms: roomsOf(2, 2) },
      steps: [
        call("bookFor", 0, 2, ["ana"]),
        call("bookFor", 0, 1, ["ben"]),
        call("bookFor", 1, 2, ["ben"]),
        call("cancel", "#3"),
        call("bookFor", 5, 1, ["cy"]),
      ],
    },
    // Size outweighs any idle time, and the last minute decides a tie at any distance.
    {
      setup: { rooms: roomsOf(1, 2) },
      steps: [call("bookFor", 9e8, 5, ["ana", "ben"]), call("bookFor", 9e8 + 5, 4, ["cy"])],
    },
    {
      setup: { rooms: roomsOf(2, 2) },
      steps: [
        call("bookFor", 0, 1, ["ana"]),
        call("bookFor", 0, 2, ["ben"]),
        call("bookFor", 9e8, 1, ["cy"]),
      ],
    },
  ],
});

export const searches = mixed.only("bookFor", "nextSlot").with({
  setup: { rooms: [roomsOf(3), roomsOf(2, 2), roomsOf(3, 1, 3), roomsOf(1, 2)] },
  reads: { nextSlot: [5, minutes, groups, [0, 1, 2, 3]] },
});

const ODD_NAMES = ["__proto__", "constructor", "a:b", "a", "A", "\ud800"];
export const oddNames = mixed.with({
  setup: { rooms: [ODD_NAMES.slice(0, 4).map((id) => ({ id, seats: 2 }))] },
  writes: {
    bookFor: [8, start, minutes, [...ODD_NAMES.map((name) => [name]), ["a", "b"]]],
    cancel: [2, ["#1", "#2", "constructor", ""]],
  },
  reads: { agenda: [2, ODD_NAMES] },
});
