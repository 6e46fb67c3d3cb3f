import type { RequestTo, WrongAnswer } from "kata/harness/system";
import type { Service } from "../../../katas/systems/ticket-service/stub.ts";
import { firstAnswered, groupBy, seconds, SLACK_MS, wrong, type History } from "./history.ts";

const TIE_MS = 1_000;
const BURST_MS = 2_000;
const STANDSTILL_MS = 30_000;

/** A fan's place in a line, in the world's time. */
export interface Place {
  /** The first `join` that was answered. */
  readonly join: RequestTo<Service, "join">;
  readonly askedMs: number;
  /** A turn in the past counts from when the fan asked. */
  readonly turnMs: number;
}

/** In the order of their turns. */
export function placesOf(history: History): Place[] {
  return [...groupBy(history.join, (it) => it.args.fanId).values()]
    .flatMap((copies) => {
      const join = firstAnswered(copies);
      if (typeof join?.result !== "number") return [];
      const askedMs = copies[0]!.startMs;
      return { join, askedMs, turnMs: Math.max(askedMs, join.result - history.epochMs) };
    })
    .toSorted((a, b) => a.turnMs - b.turnMs);
}

/** Judges the turns of one event, and who was let in. */
export function* wrongTurns(history: History): Iterable<WrongAnswer> {
  const { admitsPerSecond } = history.event;
  if (admitsPerSecond === undefined) {
    const refused = history.hold.find((it) => it.result === "wait");
    if (refused !== undefined)
      yield wrong(2, refused, 'a time, or "taken": this event has no waiting room');
    return;
  }
  const places = placesOf(history);
  const byFan = new Map(places.map((place) => [place.join.args.fanId, place]));
  for (const about of history.join.filter((it) => it.isAnswered)) {
    const first = byFan.get(about.args.fanId)?.join.result;
    if (first === undefined) yield wrong(9, about, "a time");
    else if (about.result !== first) yield wrong(9, about, `${first}, as the first time`);
  }
  yield* overtakings(places);
  yield* rushes(places, admitsPerSecond);
  // A join without an answer may have taken a turn that nobody knows of.
  if (history.join.some((it) => !it.isAnswered)) return;
  yield* standstills(places);
  yield* wrongAdmissions(history, byFan);
}

function* overtakings(places: readonly Place[]): Iterable<WrongAnswer> {
  let newest = places[0]!;
  for (const place of places) {
    const laterMs = newest.askedMs - place.join.endMs;
    if (laterMs > TIE_MS && newest.turnMs < place.turnMs) {
      const expected = `no turn before ${place.join.args.fanId}, who joined ${seconds(laterMs)} earlier`;
      yield wrong(
        10,
        newest.join,
        expected,
        `a turn ${seconds(place.turnMs - newest.turnMs)} before theirs`,
      );
    }
    if (place.askedMs > newest.askedMs) newest = place;
  }
}

function* rushes(places: readonly Place[], perSecond: number): Iterable<WrongAnswer> {
  // The start of the period that is furthest ahead of the event's pace.
  let from = 0;
  for (const [at, { join, turnMs }] of places.entries()) {
    const spanMs = turnMs - places[from]!.turnMs;
    const count = at - from + 1;
    const allowed = Math.floor((perSecond * (spanMs + BURST_MS + SLACK_MS)) / 1_000);
    if (count > allowed)
      yield wrong(11, join, `at most ${allowed} turns within ${seconds(spanMs)}`, `${count}`);
    if (perSecond * spanMs >= 1_000 * (at - from)) from = at;
  }
}

function* standstills(places: readonly Place[]): Iterable<WrongAnswer> {
  for (const [at, { join, turnMs }] of places.entries()) {
    const idleMs = turnMs - Math.max(join.endMs, places[at - 1]?.turnMs ?? 0);
    if (idleMs > STANDSTILL_MS)
      yield wrong(
        11,
        join,
        "a line that stands still for at most 30 s",
        `${seconds(idleMs)} in which this fan waits and the event admits nobody`,
      );
  }
}

function* wrongAdmissions(
  { hold }: History,
  byFan: ReadonlyMap<string, Place>,
): Iterable<WrongAnswer> {
  for (const copies of groupBy(hold, (it) => it.args.holdId).values()) {
    for (const about of copies.filter((it) => it.isAnswered)) {
      const place = byFan.get(about.args.fanId);
      if (about.result === "wait") {
        if (
          place !== undefined &&
          Math.max(place.turnMs + SLACK_MS, place.join.endMs) < copies[0]!.startMs
        )
          yield wrong(9, about, `a time, or "taken": this fan's turn has come`);
      } else if (place === undefined || place.askedMs > about.endMs) {
        yield wrong(9, about, `"wait": this fan has not joined this event's line`);
      } else if (place.turnMs - SLACK_MS > about.endMs) {
        yield wrong(
          9,
          about,
          `"wait": this fan's turn is ${seconds(place.turnMs - about.endMs)} away`,
        );
      }
    }
  }
}
