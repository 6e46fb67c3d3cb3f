import type { RequestTo, Users, World, WrongAnswer } from "kata/harness/system";
import type {
  HoldKey,
  NewEvent,
  NewHold,
  Service,
} from "../../../katas/systems/ticket-service/stub.ts";
import { groupBy, type History, type Method } from "./history.ts";
import { wrongTurns } from "./judge-line.ts";
import { wrongSeats } from "./judge-seats.ts";

const METHODS: readonly Method[] = ["hold", "buy", "release", "seatMap", "join"];

interface Sending<Told> {
  readonly via?: number;
  readonly next?: (told: Told) => void;
}

/** The people who wait in line, look at the map, and hold and buy seats. */
export class Fans implements Users {
  /** The holds of this run, in the order in which they were granted. */
  readonly granted: HoldKey[] = [];
  readonly #world: World<Service>;
  /** The events whose creation has been answered. Nobody asks for any other. */
  readonly #events: Map<string, NewEvent>;
  readonly #earlier: ReadonlyMap<string, RequestTo<Service, Method>[]>;
  readonly #startMs: number;
  #lastId: number;

  constructor(world: World<Service>, earlier: Fans | undefined) {
    this.#world = world;
    this.#startMs = world.nowMs;
    this.#events = new Map(earlier === undefined ? [] : earlier.#events);
    this.#earlier = earlier === undefined ? new Map() : earlier.#requestsByEvent();
    this.#lastId = earlier === undefined ? 0 : earlier.#lastId;
  }

  newId(prefix: string): string {
    return `${prefix}${++this.#lastId}`;
  }

  createEvent(event: NewEvent, next?: () => void): void {
    const onAnswer = (): void => {
      this.#events.set(event.eventId, event);
      next?.();
    };
    this.#world.request("createEvent", event, { onAnswer });
  }

  /** Calls `next` if the hold is granted. */
  hold(
    wish: Omit<NewHold, "holdId">,
    { via, next }: Sending<HoldKey & { leftMs: number }> = {},
  ): void {
    if (!this.#events.has(wish.eventId)) return;
    const key = { eventId: wish.eventId, holdId: this.newId("h") };
    const onAnswer = (result: unknown): void => {
      if (typeof result !== "number") return;
      this.granted.push(key);
      next?.({ ...key, leftMs: result - this.#world.clockMs });
    };
    this.#world.request("hold", { ...key, ...wish }, { via, onAnswer });
  }

  finish(method: "buy" | "release", key: HoldKey | undefined, via?: number): void {
    if (key === undefined || !this.#events.has(key.eventId)) return;
    this.#world.request(method, { eventId: key.eventId, holdId: key.holdId }, { via });
  }

  look(eventId: string, via?: number): void {
    if (this.#events.has(eventId)) this.#world.request("seatMap", { eventId }, { via });
  }

  /** Tells `next` how many milliseconds the fan has to wait. */
  join(eventId: string, fanId: string, { via, next }: Sending<number> = {}): void {
    if (!this.#events.has(eventId)) return;
    const onAnswer = (turnMs: number): void => {
      if (Number.isFinite(turnMs)) next?.(Math.max(0, turnMs - this.#world.clockMs));
    };
    this.#world.request("join", { eventId, fanId }, { via, onAnswer });
  }

  /** One for each event that was used in this run, with the requests that loaded its data. */
  histories(): History[] {
    const epochMs = this.#world.clockMs - Math.floor(this.#world.nowMs);
    return [...this.#requestsByEvent()].map(([eventId, own]) => {
      const requests = [...(this.#earlier.get(eventId) ?? []), ...own];
      return {
        event: this.#events.get(eventId)!,
        epochMs,
        hold: requests.filter((it) => it.method === "hold"),
        buy: requests.filter((it) => it.method === "buy"),
        release: requests.filter((it) => it.method === "release"),
        seatMap: requests.filter((it) => it.method === "seatMap"),
        join: requests.filter((it) => it.method === "join"),
      };
    });
  }

  *wrongAnswers(): Iterable<WrongAnswer> {
    for (const history of this.histories()) {
      yield* wrongTurns(history);
      // The requests that loaded the data are only context: `kata serve` runs them on another clock.
      for (const wrong of wrongSeats(history))
        if (typeof wrong.about === "string" || wrong.about.startMs >= this.#startMs) yield wrong;
    }
  }

  #requestsByEvent(): Map<string, RequestTo<Service, Method>[]> {
    return groupBy(
      METHODS.flatMap((method) => this.#world.requestsTo(method)),
      (it) => it.args.eventId,
    );
  }
}
