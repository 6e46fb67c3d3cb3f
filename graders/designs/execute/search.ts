/** Something that can happen next, and the state that it leads to. */
export interface Move<State, Event> {
  readonly event: Event;
  readonly state: State;
}

/** A state machine. States are plain JSON, and are compared as such. */
export interface Machine<State, Event> {
  readonly start: State;
  /** The possible moves. Among equally short runs, the search prefers earlier moves. */
  movesFrom(state: State): Move<State, Event>[];
  hasFailed(state: State): boolean;
}

/** All runs of a machine. A run ends in a state that has failed, or that has no moves. */
export interface Exploration<State, Event> {
  /** Whether the search reached every state. If not, the figures cover only the runs that it finished. */
  readonly isComplete: boolean;
  readonly count: number;
  readonly failing: number;
  /** The probability of a failure if each next move is picked at random. */
  readonly failureChance: number;
  /** The failing runs, a shortest one first. */
  failures(): Generator<Move<State, Event>[]>;
}

interface Node<State, Event> {
  readonly state: State;
  readonly hasFailed: boolean;
  /** The last move of a shortest run to this state. */
  readonly arrival?: Edge<State, Event>;
  /** Undefined until the search has tried this state's moves. */
  edges?: Edge<State, Event>[];
}

/** A move, and the node at its other end. */
interface Edge<State, Event> {
  readonly move: Move<State, Event>;
  readonly node: Node<State, Event>;
}

type Totals = Record<"count" | "failing" | "failureChance" | "movesToFailure", number>;

const MAX_STATES = 2_000;

/** Finds the shortest run that ends in a failure. `safe` means that no run fails, and `gave-up` that there are over `maxStates` states. */
export function shortestFailure<State, Event>(
  machine: Machine<State, Event>,
  maxStates: number = MAX_STATES,
): Move<State, Event>[] | "safe" | "gave-up" {
  let count = 0;
  for (const node of nodesOf(machine, { state: machine.start, hasFailed: false })) {
    if (node.hasFailed) return runTo(node);
    if (++count >= maxStates) return "gave-up";
  }
  return "safe";
}

/** Tries every run of a machine in which no state can follow itself, up to `maxStates` different states. */
export function explore<State, Event>(
  machine: Machine<State, Event>,
  maxStates: number,
): Exploration<State, Event> {
  const root = { state: machine.start, hasFailed: machine.hasFailed(machine.start) };
  const isComplete = nodesOf(machine, root).take(maxStates).toArray().length < maxStates;
  const known = new Map<Node<State, Event>, Totals>();
  const totalsOf = (node: Node<State, Event>): Totals => {
    const totals =
      known.get(node) ??
      sumUp(
        node,
        node.edges?.map((it) => totalsOf(it.node)),
      );
    known.set(node, totals);
    return totals;
  };
  function* failuresFrom(node: Node<State, Event>): Generator<Move<State, Event>[]> {
    if (node.hasFailed) yield [];
    const distance = (edge: Edge<State, Event>): number => totalsOf(edge.node).movesToFailure;
    const edges = (node.edges ?? []).filter((it) => distance(it) < Infinity);
    for (const edge of edges.toSorted((a, b) => distance(a) - distance(b)))
      for (const rest of failuresFrom(edge.node)) yield [edge.move, ...rest];
  }
  const { count, failing, failureChance } = totalsOf(root);
  return { isComplete, count, failing, failureChance, failures: () => failuresFrom(root) };
}

/** Yields each state that can be reached from the root once, breadth first, and links the nodes. */
function* nodesOf<State, Event>(
  machine: Machine<State, Event>,
  root: Node<State, Event>,
): Generator<Node<State, Event>> {
  const nodes = new Map([[JSON.stringify(root.state), root]]);
  for (const from of nodes.values()) {
    if (from.hasFailed) continue;
    from.edges = [];
    for (const move of machine.movesFrom(from.state)) {
      const { state } = move;
      const key = JSON.stringify(state);
      const seen = nodes.get(key);
      const arrival = { move, node: from };
      const node = seen ?? { state, hasFailed: machine.hasFailed(state), arrival };
      from.edges.push({ move, node });
      if (seen !== undefined) continue;
      nodes.set(key, node);
      yield node;
    }
  }
}

function runTo<State, Event>({ arrival }: Node<State, Event>): Move<State, Event>[] {
  return arrival === undefined ? [] : [...runTo(arrival.node), arrival.move];
}

/** @param next the totals of the node's moves, or undefined if the search did not try them */
function sumUp({ hasFailed }: { hasFailed: boolean }, next: readonly Totals[] | undefined): Totals {
  if (hasFailed) return { count: 1, failing: 1, failureChance: 1, movesToFailure: 0 };
  const all = next ?? [];
  const sum = (name: keyof Totals): number => all.reduce((total, it) => total + it[name], 0);
  return {
    count: next?.length === 0 ? 1 : sum("count"),
    failing: sum("failing"),
    failureChance: sum("failureChance") / Math.max(1, all.length),
    movesToFailure: 1 + Math.min(...all.map((it) => it.movesToFailure)),
  };
}
