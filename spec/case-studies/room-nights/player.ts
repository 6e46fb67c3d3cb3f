/** Opens a hotel for scripts, which count nights from today and refer to holds by position. */
import { holds, stringify, verbatim } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/room-nights/stub.ts";

export const DAY_MS = 86_400_000;

export type Setup = Omit<Stub.HotelOptions, "clock">;
type Days = { readonly offsets: readonly number[] };
type Which = { readonly at: number };

/** One night, or an arrival and a departure. A counterexample shows them as the arguments they become. */
export function days(...offsets: number[]): Days {
  const texts = offsets.map((n) =>
    n === 0 ? "today" : `today ${n < 0 ? "-" : "+"} ${Math.abs(n)}`,
  );
  return { ...verbatim(texts.join(", ")), offsets };
}

export const LATEST = { ...verbatim("latest hold"), at: -1 };
export const PREVIOUS = { ...verbatim("previous hold"), at: -2 };
export const FIRST = { ...verbatim("first hold"), at: 0 };

export function openHotel(Hotel: typeof Stub.RoomNights, setup: Setup, clock: Stub.Clock): object {
  const hotel = new Hotel({ ...setup, types: setup.types.map((type) => ({ ...type })), clock });
  const [ids, used]: [string[], Set<string>] = [[], new Set()];
  const dated = ({ offsets }: Days): [number, number] =>
    offsets.map((n) => Math.floor(clock.now() / DAY_MS) + n) as [number, number];
  return {
    hold(type: string, stay: Days, rooms?: number): unknown {
      const answer = hotel.hold(type, ...dated(stay), rooms);
      if (typeof answer !== "object" || answer === null) return answer;
      const { id, expiresAtMs } = answer;
      holds(
        typeof id === "string" && !used.has(id),
        "the hold's ID",
        "a new string",
        stringify(id),
      );
      used.add(id);
      return { id: `#${ids.push(id)}`, expiresAtMs };
    },
    available: (type: string, stay: Days) => hotel.available(type, ...dated(stay)),
    confirm: ({ at }: Which) => hotel.confirm(ids.at(at) ?? "no such hold"),
    cancel: ({ at }: Which) => hotel.cancel(ids.at(at) ?? "no such hold"),
    setNight(type: string, night: Days, rule: Stub.NightRule): void {
      hotel.setNight(type, dated(night)[0], { ...rule });
    },
  };
}
