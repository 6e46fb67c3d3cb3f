import {
  calculateSheet,
  readSheet,
  type StoredData,
  storedIn,
} from "../../../../graders/designs/index.ts";
import type { Whiteboard } from "./whiteboard.ts";

/** What a box holds, with its tables. That gives no grade away, so a round shows it too. */
export function storedData({ subject, sheet }: Whiteboard, box: string): StoredData[] {
  return subject === undefined
    ? []
    : storedIn(calculateSheet(subject, readSheet(sheet.text).worksheet).blueprint, box);
}
