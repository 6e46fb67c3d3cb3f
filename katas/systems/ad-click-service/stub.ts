import type { Infra, LogBatch } from "kata/kit";

export interface Click {
  /** No other click has this ID. 1 to 20 letters and digits. */
  clickId: string;
  /** 1 to 20 letters and digits. An ad needs no setup. */
  adId: string;
  /** When the user clicked, in whole milliseconds since 1970. */
  atMs: number;
}

/** 1 to 60 minutes of one ad. A time belongs to the minute `Math.floor(atMs / 60_000)`. */
export interface Period {
  adId: string;
  fromMinute: number;
  minutes: number;
}

export interface Service {
  /** Returns whether the click is accepted. */
  click(click: Click): Promise<boolean>;

  /** Returns the number of clicks in each minute, oldest first. */
  counts(period: Period): Promise<number[]>;

  /** Returns the number of clicks that the ad has ever had. */
  total(request: { adId: string }): Promise<number>;

  /** Only if you use the log. */
  onRecords?(batch: LogBatch): Promise<void>;

  /** Only if you use the queue. */
  onMessage?(body: string): Promise<void>;
}

/** Runs whenever an instance boots. */
export function createService(infra: Infra): Service {
  throw new Error("unimplemented: createService");
}
