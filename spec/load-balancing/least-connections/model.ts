/** The model of `least-connections`: a line of backends, scanned on every acquire. */
import type { Lease } from "../../../katas/load-balancing/least-connections/stub.ts";
import { WaitingLine } from "../pools/waiting-line.ts";

export class NaivePool {
  readonly #line = new WaitingLine<{ id: string; weight: number; open: Set<Lease> }>();

  get size(): number {
    return this.#line.all.length;
  }

  add(id: string, weight = 1): boolean {
    return this.#line.add({ id, weight, open: new Set() });
  }

  remove(id: string): boolean {
    return this.#line.remove(id);
  }

  acquire(): Lease | undefined {
    // A single division rounds equal fractions alike.
    const least = this.#line.chooseLeast(({ open, weight }) => open.size / weight);
    if (least === undefined) return undefined;
    const lease = { id: least.id, release: () => void least.open.delete(lease) };
    least.open.add(lease);
    return lease;
  }

  active(id: string): number {
    return this.#line.find(id)?.open.size ?? 0;
  }
}
