import peer from "ngeohash";
import type { Bounds } from "../../../../../katas/geo/geohash/stub.ts";

export const note = "does not check ranges; its cover is unsorted";

export const { encode, neighbors } = peer;

export function cover({ south, west, north, east }: Bounds, precision: number): string[] {
  return peer.bboxes(south, west, north, east, precision);
}
