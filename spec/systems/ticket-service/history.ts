import type { Request, RequestTo, WrongAnswer } from "kata/harness/system";
import type { NewEvent, Service } from "../../../katas/systems/ticket-service/stub.ts";

/** The service's clock shows whole milliseconds, so its times are not compared exactly. */
export const SLACK_MS = 5;

export type Method = "hold" | "buy" | "release" | "seatMap" | "join";

/** All requests about one event, by method, in the order in which they started. */
export type History = {
  readonly [Each in Method]: readonly RequestTo<Service, Each>[];
} & {
  readonly event: NewEvent;
  /** What the service's clock showed at the world's time 0. */
  readonly epochMs: number;
};

export function groupBy<Item>(
  items: readonly Item[],
  keyOf: (item: Item) => string,
): Map<string, Item[]> {
  const groups = new Map<string, Item[]>();
  for (const item of items) {
    const key = keyOf(item);
    if (groups.has(key)) groups.get(key)!.push(item);
    else groups.set(key, [item]);
  }
  return groups;
}

export function firstAnswered<Each extends Request>(requests: readonly Each[]): Each | undefined {
  return requests.filter((it) => it.isAnswered).toSorted((a, b) => a.endMs - b.endMs)[0];
}

export function wrong(
  rule: number,
  about: Request,
  expected: string,
  actual = JSON.stringify(about.result) ?? "undefined",
): WrongAnswer {
  return { rule, about, expected, actual };
}

export function seconds(ms: number): string {
  return `${(ms / 1_000).toFixed(1)} s`;
}
