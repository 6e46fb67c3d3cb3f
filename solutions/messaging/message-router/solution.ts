import type {
  Condition,
  Message,
  Route,
  RouterOptions,
  Scalar,
} from "../../../katas/messaging/message-router/stub.ts";

/*
 * Idea: if a route's first condition is an `eq`, file the route under that path and value. A message
 * looks up its own value for each path, and only the routes found there, plus the unindexed ones, are
 * tried in order.
 *
 * Cost: O(paths + c log c) per message, for c candidates.
 * Invariant: every route that matches is among the candidates, exactly once.
 */
export class MessageRouter {
  readonly #routes: readonly Route[];
  readonly #deadLetter: string;
  /** Path, then value, then places in `#routes`. */
  readonly #index = new Map<string, Map<unknown, number[]>>();
  readonly #unindexed: number[] = [];

  constructor({ routes, deadLetter }: RouterOptions) {
    this.#routes = routes.map((it) => ({ ...it, when: it.when.map((part) => ({ ...part })) }));
    this.#deadLetter = deadLetter;
    for (const [place, { when }] of routes.entries()) this.#listFor(when[0]).push(place);
  }

  route(message: Message): string[] {
    const destinations = new Set<string>();
    for (const place of this.#candidates(message)) {
      const { when, to, stop } = this.#routes[place]!;
      if (!when.every((condition) => holds(condition, message))) continue;
      destinations.add(to);
      if (stop) break;
    }
    return destinations.size > 0 ? [...destinations] : [this.#deadLetter];
  }

  #listFor(first: Condition | undefined): number[] {
    if (first?.op !== "eq") return this.#unindexed;
    const byValue = this.#index.get(first.path) ?? new Map<unknown, number[]>();
    const places = byValue.get(first.value) ?? [];
    this.#index.set(first.path, byValue.set(first.value, places));
    return places;
  }

  #candidates(message: Message): number[] {
    const found = [...this.#index].map(([path, byValue]) => byValue.get(read(message, path)) ?? []);
    const candidates = [...this.#unindexed];
    for (const places of found) for (const place of places) candidates.push(place);
    return candidates.sort((a, b) => a - b);
  }
}

function holds({ op, path, value }: Condition, message: Message): boolean {
  const found = read(message, path);
  if (op === "eq") return found === value;
  if (op === "prefix") return typeof found === "string" && found.startsWith(value);
  if (op === "gt") return typeof found === "number" && found > value;
  return (found !== undefined) === value;
}

/** `undefined` if the path is missing. */
function read(message: Message, path: string): Scalar | Message | undefined {
  let found: Scalar | Message | undefined = message;
  for (const field of path.split(".")) {
    if (typeof found !== "object" || found === null) return undefined;
    found = Object.hasOwn(found, field) ? found[field] : undefined;
  }
  return found;
}
