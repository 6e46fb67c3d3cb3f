import type { Infra, LogBatch } from "kata/kit";

// Every ID is 1 to 40 letters and digits.

export interface NewEvent {
  eventId: string;
  /** 1 to 1,000. Seats are numbered from 0. */
  seatCount: number;
  /** 1 to 100, if the event has a waiting room. Ignore it unless your rules mention one. */
  admitsPerSecond?: number;
}

export interface HoldKey {
  eventId: string;
  /** Chosen by the client: new for each hold, and the same in every retry. */
  holdId: string;
}

export interface NewHold extends HoldKey {
  fanId: string;
  /** 1 to 8 different seats of the event, in any order. */
  seats: number[];
}

export interface Service {
  createEvent(event: NewEvent): Promise<void>;

  /** Returns the time at which the hold expires, or why it was refused. */
  hold(request: NewHold): Promise<number | "taken" | "wait">;

  /** Returns whether the hold's seats are sold to its fan. */
  buy(request: HoldKey): Promise<boolean>;

  release(request: HoldKey): Promise<void>;

  /** Returns one character for each seat: `.` is free, `h` is held and `s` is sold. */
  seatMap(request: { eventId: string }): Promise<string>;

  /** Returns the fan's turn: the time from which they may hold seats. */
  join(request: { eventId: string; fanId: string }): Promise<number>;

  /** Only if you use the queue. */
  onMessage?(body: string): Promise<void>;

  /** Only if you use the log. */
  onRecords?(batch: LogBatch): Promise<void>;
}

/** Runs whenever an instance boots. */
export function createService(infra: Infra): Service {
  throw new Error("unimplemented: createService");
}
