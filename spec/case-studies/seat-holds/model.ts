/** The naive map that `seat-holds` is compared with: a list of all holds ever made, and nothing else. */
import type * as Stub from "../../../katas/case-studies/seat-holds/stub.ts";

type State = ReturnType<Stub.SeatMap["state"]>;

interface Entry extends Stub.Hold {
  readonly buyer: string;
  isReleased?: true;
  sale?: Stub.Sale;
}

export class NaiveMap implements Stub.SeatMap {
  readonly #options: Stub.SeatMapOptions;
  readonly #holds: Entry[] = [];
  #latestMs = 0;

  constructor(options: Stub.SeatMapOptions) {
    this.#options = options;
  }

  hold(buyer: string, seats: readonly Stub.Seat[]): Stub.Hold | null {
    const { holdMs, maxPerBuyer = Infinity } = this.#options;
    const own = this.#counting().flatMap((hold) => (hold.buyer === buyer ? hold.seats : []));
    if (own.length + seats.length > maxPerBuyer) return null;
    if (seats.some((seat) => this.state(seat) !== "free")) return null;
    const sorted = seats.toSorted((a, b) => a.row * 1e5 + a.seat - (b.row * 1e5 + b.seat));
    const id = String(this.#holds.length);
    this.#holds.push({ id, buyer, seats: sorted, expiresAtMs: this.#now() + holdMs });
    return this.#holds.at(-1)!;
  }

  /** Draws each row as text, such as "..x..." for two runs. */
  holdTogether(buyer: string, count: number): Stub.Hold | null {
    const pictures = this.#options.rows.map((length) => Array<string>(length).fill("."));
    for (const { row, seat } of this.#counting().flatMap(({ seats }) => seats))
      pictures[row]![seat] = "x";
    const [run] = pictures
      .flatMap((it, row) => [...it.join("").matchAll(/\.+/g)].map((free) => ({ row, free })))
      .filter(({ free }) => free[0].length >= count)
      .sort((a, b) => a.free[0].length - b.free[0].length);
    if (run === undefined) return null;
    const seats = Array.from({ length: count }, (_, i) => ({
      row: run.row,
      seat: run.free.index + i,
    }));
    return this.hold(buyer, seats);
  }

  confirm(holdId: string, orderId: string): Stub.Sale | null {
    const hold = this.#counting().find(({ id }) => id === holdId);
    if (hold?.sale !== undefined) return hold.sale.orderId === orderId ? hold.sale : null;
    if (hold === undefined || this.#holds.some(({ sale }) => sale?.orderId === orderId))
      return null;
    return (hold.sale = { orderId, buyer: hold.buyer, seats: hold.seats, soldAtMs: this.#now() });
  }

  release(holdId: string): boolean {
    const hold = this.#counting().find(({ id, sale }) => id === holdId && sale === undefined);
    return hold !== undefined && (hold.isReleased = true);
  }

  state({ row, seat }: Stub.Seat): State {
    const hold = this.#counting().find(({ seats }) =>
      seats.some((it) => it.row === row && it.seat === seat),
    );
    if (hold === undefined) return "free";
    return hold.sale === undefined ? "held" : "sold";
  }

  counts(): Record<State, number> {
    let [held, sold] = [0, 0];
    for (const { seats, sale } of this.#counting()) {
      if (sale === undefined) held += seats.length;
      else sold += seats.length;
    }
    return { free: this.#options.rows.reduce((a, b) => a + b) - held - sold, held, sold };
  }

  #now(): number {
    return (this.#latestMs = Math.max(this.#latestMs, this.#options.clock.now()));
  }

  /** Open or sold. */
  #counting(): Entry[] {
    const nowMs = this.#now();
    return this.#holds.filter(
      (hold) => hold.sale !== undefined || (!hold.isReleased && nowMs < hold.expiresAtMs),
    );
  }
}
