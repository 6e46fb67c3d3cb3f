/** Runs of nodes that exchange messages, in any order, more than once or never. */
import fc from "fast-check";
import { type Script, verbatim, type Verbatim } from "kata/harness";

export interface RunEvent {
  /** "b2" is the second event at node b. */
  readonly id: string;
  readonly node: string;
  /** The earlier event whose message arrives here, if any. */
  readonly heard: string | undefined;
}

export type RunStep<Detail> = RunEvent & Verbatim & { readonly detail: Detail };

interface RunOptions<Detail> {
  /** What else a kata needs to know about each event. */
  readonly detail: fc.Arbitrary<Detail>;
  /** What a failure prints after the event's ID. */
  readonly describe: (event: RunEvent, detail: Detail) => string;
  readonly nodes?: readonly string[];
  /** By default, up to 40 events. */
  readonly length?: number;
}

/**
 * Not `scripts`, which draws each step on its own: an event hears of an earlier one, and a failure
 * must name both, however far it has shrunk.
 */
export function runs<Detail>(
  options: RunOptions<Detail>,
): fc.Arbitrary<Script<object, RunStep<Detail>>> {
  const { detail, describe, nodes = ["a", "b", "c"], length } = options;
  const move = fc.record({
    node: fc.constantFrom(...nodes),
    eventsAgo: fc.option(fc.nat(6), { nil: undefined, freq: 3 }),
    detail,
  });
  const size = { minLength: length ?? 2, maxLength: length ?? 40, size: "max" } as const;
  return fc.array(move, size).map((moves) => {
    const steps: RunStep<Detail>[] = [];
    const counts = new Map<string, number>();
    // Shrinking keeps an array's last item, which should be the first event.
    for (const { node, eventsAgo, detail: drawn } of moves.toReversed()) {
      counts.set(node, (counts.get(node) ?? 0) + 1);
      const heard = eventsAgo === undefined ? undefined : steps.at(-1 - (eventsAgo % steps.length));
      const event = { id: `${node}${counts.get(node)}`, node, heard: heard?.id };
      steps.push({
        ...event,
        detail: drawn,
        ...verbatim(`${event.id}: ${describe(event, drawn)}`),
      });
    }
    return { setup: {}, steps };
  });
}

/** Builds each node when it is first needed. */
export function nodesOf<Node>(create: (name: string) => Node): (name: string) => Node {
  const nodes = new Map<string, Node>();
  return (name) => {
    if (!nodes.has(name)) nodes.set(name, create(name));
    return nodes.get(name)!;
  };
}
