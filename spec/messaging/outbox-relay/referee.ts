/** Judges every publish and every tick by what came before. */
import { equal, fail, holds, within } from "kata/harness";
import type { Message } from "../../../katas/messaging/outbox-relay/stub.ts";
import type { Scenario } from "./inputs.ts";

/** A tick, or several of one relay that overlap. */
export interface Round {
  readonly owner: string;
  readonly startMs: number;
  /** What may still have been in the outbox at the start, oldest first. */
  readonly backlog: readonly Entry[];
  readonly publishes: Publish[];
  ticks: number;
  lastTransactionMs: number;
  hasDbError: boolean;
  endMs?: number;
}

export interface Publish {
  readonly entry: Entry;
  readonly round: Round;
  state: "open" | "resolved" | "rejected";
}

interface Entry {
  readonly message: Message;
  readonly publishes: Publish[];
}

const isConfirmed = ({ publishes }: Entry): boolean =>
  publishes.some(({ state }) => state === "resolved");

export class Referee {
  readonly #scenario: Scenario;
  readonly #entries = new Map<string, Entry>();
  readonly #rounds: Round[] = [];

  constructor(scenario: Scenario) {
    this.#scenario = scenario;
  }

  get unpublished(): string[] {
    return [...this.#entries].flatMap(([id, entry]) => (isConfirmed(entry) ? [] : [id]));
  }

  commit(message: Message): void {
    this.#entries.set(message.id, { message, publishes: [] });
  }

  begin(owner: string, nowMs: number): Round {
    const isRemoved = ({ state, round }: Publish): boolean =>
      state === "resolved" &&
      round.endMs !== undefined &&
      !round.hasDbError &&
      !this.#hasOverrun(round, nowMs);
    const backlog = [...this.#entries.values()].filter(
      ({ publishes }) => !publishes.some(isRemoved),
    );
    const round: Round = {
      owner,
      startMs: nowMs,
      backlog,
      publishes: [],
      ticks: 0,
      lastTransactionMs: nowMs,
      hasDbError: false,
    };
    this.#rounds.push(round);
    return round;
  }

  publish(round: Round, message: Message, nowMs: number): Publish {
    const entry = this.#entries.get(message?.id);
    const what = `publish(${message?.id})`;
    if (entry === undefined) fail(what, "a committed message", "one that was never committed");
    equal(message, entry.message, "the message");
    for (const earlier of this.#entries.values()) {
      if (earlier === entry) break;
      if (earlier.message.key !== message.key || isConfirmed(earlier)) continue;
      fail(
        what,
        `after ${earlier.message.id}, which has the same key`,
        "before that has succeeded",
      );
    }
    const mayRepeat = ({ state, round: first }: Publish): boolean =>
      first === round
        ? round.ticks > 1 &&
          (state === "rejected" || round.hasDbError || this.#hasOverrun(round, nowMs))
        : state === "rejected" ||
          first.hasDbError ||
          this.#hasOverrun(first, nowMs) ||
          this.#hasOverrun(round, nowMs);
    const first = entry.publishes.find((earlier) => !mayRepeat(earlier))?.round;
    holds(
      !first,
      what,
      `left to the tick of ${first?.owner} at ${first?.startMs} ms`,
      `published again by ${round.owner}`,
    );
    const publish: Publish = { entry, round, state: "open" };
    entry.publishes.push(publish);
    round.publishes.push(publish);
    within(round.publishes.length, 0, this.#scenario.batch * round.ticks, "calls of publish");
    return publish;
  }

  /** @param answers what its ticks resolved with; one that rejected has none */
  end(round: Round, answers: readonly number[], nowMs: number): void {
    round.endMs = nowMs;
    equal(answers.length < round.ticks, round.hasDbError, "whether the tick rejects");
    if (round.hasDbError) return;
    const count = (wanted: string): number =>
      round.publishes.filter(({ state }) => state === wanted).length;
    equal(count("open"), 0, "calls of publish that are open when the tick resolves");
    const total = answers.reduce((sum, answer) => sum + answer, 0);
    equal(total, count("resolved"), "the tick's result");

    const { batch, leaseMs } = this.#scenario;
    const hasRival = this.#rounds.some(
      (other) => other.owner !== round.owner && other.lastTransactionMs + leaseMs > round.startMs,
    );
    if (hasRival || this.#hasOverrun(round, nowMs)) return;
    const failedKeys = new Set(
      round.publishes.flatMap(({ state, entry }) =>
        state === "rejected" ? [entry.message.key] : [],
      ),
    );
    const skipped = round.backlog
      .slice(0, batch)
      .filter((entry) => !isConfirmed(entry) && !failedKeys.has(entry.message.key))
      .map(({ message }) => message.id);
    equal(skipped, [], "messages that the tick should have tried");
  }

  #hasOverrun({ startMs, endMs }: Round, nowMs: number): boolean {
    return (endMs ?? nowMs) >= startMs + this.#scenario.leaseMs;
  }
}
