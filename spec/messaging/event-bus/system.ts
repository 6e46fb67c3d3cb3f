/** Turns the steps of a timeline into calls on a bus. Each attempt is a call of the port `handle`. */
import type { Timeline } from "kata/harness/async";
import type * as Stub from "../../../katas/messaging/event-bus/stub.ts";
import type { Reaction, Setup } from "./inputs.ts";
import { NaiveBus } from "./model.ts";

export function openBus(
  { EventBus }: typeof Stub,
  setup: Setup,
  t: Timeline,
  { showsMessages = false } = {},
): object {
  const { caller, timeoutMs, ...limits } = setup;
  const usual = { ...limits, ...(timeoutMs && { timeoutMs }) };
  const bus = new EventBus(t.scheduler);
  if (bus instanceof NaiveBus) bus.onTie = t.stop;
  const handle = t.port<unknown[], void>("handle", { effect: () => {} });
  // Events and errors are known by identity, so that a copy shows.
  const events = new Map<Stub.BusEvent, { id: string; order: number; does?: Reaction }>();
  const errors = new Map<unknown, string>();
  const subscribed = new Map<string, () => void>();
  let lastUnsubscribe: (() => void) | undefined;
  let isPublishing = false;

  function publish(id: string, key: string, type = "order", does?: Reaction): void {
    const event = { type, key, data: id };
    events.set(event, { id, order: events.size, ...(does && { does }) });
    isPublishing = true;
    bus.publish(event);
    isPublishing = false;
  }

  function on(name: string, changes: Partial<Stub.HandlerOptions> = {}): unknown {
    if (subscribed.has(name)) return t.skip;
    const options = { name, ...usual, ...changes, types: [...(changes.types ?? ["order"])] };
    subscribed.set(name, bus.on(options, handlerOf(name)));
    if (!caller) return undefined;
    options.types.fill("none");
    return void Object.assign(options, { name: "other", concurrency: 9, retries: 9 });
  }

  function unsubscribe(name: string): unknown {
    if (!subscribed.has(name)) return t.skip;
    lastUnsubscribe = subscribed.get(name)!;
    subscribed.delete(name);
    return lastUnsubscribe();
  }

  function handlerOf(name: string): Stub.Handle {
    const lastOrders = new Map<string, number>();
    return (event, attempt) => {
      const { id = "a copy of an event", order = 0, does } = events.get(event) ?? {};
      if (isPublishing) t.log(`${name} is called inside publish`);
      if (order < (lastOrders.get(event.key) ?? 0)) t.log(`${name} gets ${id} out of order`);
      lastOrders.set(event.key, order);
      const fail = (error: unknown): never => {
        errors.set(error, `the error of attempt ${attempt}`);
        throw error;
      };
      if (does === undefined) return handle(name, id, attempt).catch(fail);
      t.log(`handle("${name}", "${id}", ${attempt}) ${does}`);
      if (does === "publishes") publish(`${id}'`, `${event.key}'`);
      if (does === "unsubscribes and throws") unsubscribe(name);
      if (does.endsWith("throws")) fail({ id });
      return does === "rejects with undefined" ? Promise.reject() : undefined;
    };
  }

  function formatLetter({ handler, event, error, attempts }: Stub.DeadLetter): string {
    const own = showsMessages
      ? `the error "${(error as Error | undefined)?.message}"`
      : "an error of the bus";
    const reason = errors.get(error) ?? (error instanceof Error ? own : error);
    const id = events.get(event)?.id ?? "a copy of an event";
    return `${handler} gives up on ${id} after attempt ${attempts}, with ${String(reason)}`;
  }

  // New letters are logged, because their order within a millisecond is free.
  let letterCount = 0;
  t.watch("deadLetters().length", () => {
    const letters = bus.deadLetters();
    for (const letter of letters.slice(letterCount)) t.log(formatLetter(letter));
    return (letterCount = letters.length);
  });

  on("mail");
  return {
    on,
    unsubscribe,
    publish,
    publishOneThat: (does: Reaction, id: string, key: string) => publish(id, key, "order", does),
    unsubscribeAgain: () => (lastUnsubscribe ? lastUnsubscribe() : t.skip),
    idle: () => bus.idle(),
    changeDeadLettersAndReadAgain: () => {
      Reflect.set(bus.deadLetters().pop() ?? {}, "attempts", 99);
      return bus.deadLetters().map(formatLetter);
    },
  };
}
