import { around, distance } from "geokdbush";
import KDBush from "kdbush";
import type { Hit } from "../../../../../katas/geo/nearest-drivers/stub.ts";

export const note = "a static index, built once before the first search: no moves and no expiry";

export class DriverIndex {
  readonly #drivers: { id: string; lat: number; lon: number }[] = [];
  #index: KDBush | undefined;

  update(id: string, lat: number, lon: number): void {
    this.#drivers.push({ id, lat, lon });
  }

  nearest(lat: number, lon: number, k: number, maxMeters: number): Hit[] {
    this.#index ??= this.#build();
    const maxKm = maxMeters === Infinity ? undefined : maxMeters / 1_000;
    return around(this.#index, lon, lat, k, maxKm).map((i) => {
      const driver = this.#drivers[i]!;
      return { driverId: driver.id, meters: 1_000 * distance(lon, lat, driver.lon, driver.lat) };
    });
  }

  #build(): KDBush {
    const index = new KDBush(this.#drivers.length);
    for (const { lat, lon } of this.#drivers) index.add(lon, lat);
    return index.finish();
  }
}
