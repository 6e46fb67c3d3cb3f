import {
  calculateSheet,
  ownNameOf,
  readSheet,
  type StoredData,
  storedIn,
} from "../../../../graders/designs/index.ts";
import type { Whiteboard } from "./whiteboard.ts";

/** The data in a box, with its tables. This reveals no grade, so mock interviews show it too. */
export function storedData({ subject, sheet }: Whiteboard, box: string): StoredData[] {
  if (subject === undefined) return [];
  const { blueprint } = calculateSheet(subject, readSheet(sheet.text).worksheet);
  return storedIn(blueprint, box).map(({ data, tables }) => ({
    data: ownNameOf(blueprint, data, { box }) ?? data,
    tables,
  }));
}
