/** Judges each answer of `nearest-drivers` against a scan, within the tolerance of rule 4. */
import { equal, holds, type Step, stringify, within } from "kata/harness";
import type { Hit } from "../../../katas/geo/nearest-drivers/stub.ts";
import { metersBetween, type Place, toleranceAt } from "./globe.ts";
import { fleetOf, type Setup } from "./inputs.ts";

interface Seen extends Place {
  readonly id: string;
  readonly meters: number;
}

export function referee(setup: Setup): (step: Step, answer: unknown) => void {
  const reports = new Map(fleetOf(setup).map(([id, place]) => [id, { place, atMs: 0 }]));
  let nowMs = 0;
  return ({ atMs = 0, method, args }, answer) => {
    nowMs = Math.max(nowMs, atMs);
    for (const [id, report] of reports)
      if (report.atMs + setup.staleMs <= nowMs) reports.delete(id);

    if (method === "size") return equal(answer, reports.size, "");
    if (method === "remove") return equal(answer, reports.delete(args[0] as string), "");
    if (method === "update") {
      const [id, lat, lon] = args as [string, number, number];
      reports.set(id, { place: { lat, lon }, atMs: nowMs });
      return;
    }
    const [lat, lon, k, maxMeters] = args as [number, number, number, number];
    const live = new Map<string, Seen>();
    for (const [id, { place }] of reports) {
      const meters = metersBetween({ lat, lon }, place);
      live.set(id, { id, lat: place.lat, lon: place.lon, meters });
    }
    judgeHits(answer as Hit[], live, { lat, lon }, k, maxMeters);
  };
}

/** Empties `live` of the hits, which leaves the drivers that were passed over. */
function judgeHits(
  hits: Hit[],
  live: Map<string, Seen>,
  origin: Place,
  k: number,
  maxMeters: number,
): void {
  within(hits.length, 0, k, "the number of hits");
  let farthest: Seen | undefined;
  const lastAt = new Map<string, Seen>();
  /** Nobody may come after, or be left out for, a driver whom they should precede. */
  const requireAfterHits = (driver: Seen, isInReach: boolean): void => {
    const twin = lastAt.get(keyOf(driver));
    if (twin !== undefined && driver.id < twin.id) refuseOrder(driver, twin);
    if (!isInReach || farthest === undefined) return;
    if (driver.meters + toleranceAt(farthest.meters) < farthest.meters)
      refuseOrder(driver, farthest);
  };

  for (const { driverId, meters } of hits) {
    const driver = live.get(driverId);
    if (driver === undefined) {
      return holds(false, "the hits", "live drivers, once each", `includes ${stringify(driverId)}`);
    }
    live.delete(driverId);
    const slack = toleranceAt(driver.meters);
    if (!(Math.abs(meters - driver.meters) <= slack)) {
      within(meters, driver.meters - slack, driver.meters + slack, `meters of ${describe(driver)}`);
    }
    if (driver.meters - slack > maxMeters) {
      holds(false, "the hits", `nobody beyond ${maxMeters} m`, `includes ${describe(driver)}`);
    }
    requireAfterHits(driver, true);
    lastAt.set(keyOf(driver), driver);
    if (driver.meters > (farthest?.meters ?? -1)) farthest = driver;
  }

  for (const driver of live.values()) {
    const isHere = driver.lat === origin.lat && driver.lon === origin.lon;
    const isInReach = isHere || driver.meters + toleranceAt(driver.meters) < maxMeters;
    requireAfterHits(driver, isInReach);
    if (isInReach && hits.length < k) {
      holds(false, "the hits", `include ${describe(driver)}`, stringify(hits));
    }
  }
}

function refuseOrder(first: Seen, second: Seen): void {
  holds(false, "the hits", `${describe(first)} comes first`, `${describe(second)} comes first`);
}

function keyOf({ lat, lon }: Place): string {
  return `${lat} ${lon}`;
}

function describe({ id, lat, lon, meters }: Seen): string {
  return `${stringify(id)} (at ${lat}, ${lon}, ${meters.toFixed(3)} m away)`;
}
