/** Distances by another formula than the kata's, and places scattered around a center. */
import type { Random } from "kata/kit";

export interface Place {
  readonly lat: number;
  readonly lon: number;
}

const RADIUS_M = 6_371_008.8;
const RADIANS = Math.PI / 180;

/** The angle between two places from its sine and cosine, which is accurate at every distance. */
export function metersBetween(a: Place, b: Place): number {
  const [sinA, cosA] = [Math.sin(a.lat * RADIANS), Math.cos(a.lat * RADIANS)];
  const [sinB, cosB] = [Math.sin(b.lat * RADIANS), Math.cos(b.lat * RADIANS)];
  const turn = (b.lon - a.lon) * RADIANS;
  const sine = Math.hypot(cosB * Math.sin(turn), cosA * sinB - sinA * cosB * Math.cos(turn));
  return RADIUS_M * Math.atan2(sine, sinA * sinB + cosA * cosB * Math.cos(turn));
}

/** Rule 4. */
export function toleranceAt(meters: number): number {
  return 1e-3 + 1e-6 * meters;
}

/** Walks on over a pole and across longitude 180. Nine decimals keep a report readable. */
export function moved({ lat, lon }: Place, north: number, east: number): Place {
  const round = (degrees: number): number => Math.round(degrees * 1e9) / 1e9 + 0;
  const isOver = Math.abs(lat + north) > 90;
  return {
    lat: round(isOver ? Math.sign(lat + north) * 180 - (lat + north) : lat + north),
    lon: round(wrapped(lon + east + (isOver ? 180 : 0))),
  };
}

function wrapped(lon: number): number {
  return Math.abs(lon) <= 180 ? lon : wrapped(lon - Math.sign(lon) * 360);
}

/** Up to `degrees` north or south, and about as far east or west. */
export function scattered(center: Place, degrees: number, random: Random): Place {
  const reach = degrees >= 90 ? 180 : Math.min(180, degrees / Math.cos(center.lat * RADIANS));
  return moved(center, (2 * random.next() - 1) * degrees, (2 * random.next() - 1) * reach);
}
