/** The steps of a script, on a set of nodes. The statement explains them under "Examples". */
import type * as Stub from "../../../katas/replication/multi-leader/stub.ts";

/** What the network does to changes and cursors. */
type Carry = <T>(value: T) => T;
export const asJson: Carry = (value) => JSON.parse(JSON.stringify(value));
export const frozen: Carry = (value) =>
  JSON.parse(JSON.stringify(value), (_, it) => Object.freeze(it));

export class Network {
  readonly batches: (Stub.Batch & { readonly from: string })[] = [];
  readonly #nodes = new Map<string, Stub.MultiLeaderNode>();
  readonly #clocksMs = new Map<string, number>();
  readonly #Node: typeof Stub.MultiLeaderNode;
  readonly #carry: Carry;

  constructor(Node: typeof Stub.MultiLeaderNode, carry = asJson) {
    this.#Node = Node;
    this.#carry = carry;
  }

  put = (id: string, key: string, value: string): void => this.node(id).put(key, value);
  delete = (id: string, key: string): void => this.node(id).delete(key);
  setClock = (id: string, ms: number): void => void this.#clocksMs.set(id, ms);
  values = (key: string): unknown => [...this.#nodes].map(([id, it]) => [id, it.values(key)]);
  get = (key: string): unknown => [...this.#nodes].map(([id, it]) => [id, it.get(key)]);

  lose(from: string, since?: number): { changes: number } {
    const earlier = since && this.batches.filter((it) => it.from === from).at(-since);
    const node = this.node(from);
    const batch = earlier ? node.changesSince(this.#carry(earlier.cursor)) : node.changesSince();
    this.batches.push({ from, ...this.#carry({ changes: batch.changes, cursor: batch.cursor }) });
    return { changes: batch.changes.length };
  }

  ship(from: string, to: string, since?: number): { changes: number } {
    const answer = this.lose(from, since);
    this.again(to, 1);
    return answer;
  }

  again(to: string, back: number): void {
    this.node(to).apply(this.#carry(this.batches.at(-back)?.changes ?? []));
  }

  regroup(to: string, how: string): void {
    const changes = this.batches.slice(-5).flatMap((it) => it.changes);
    if (how !== "in one list") changes.reverse();
    for (const list of how === "one by one" ? changes.map((it) => [it]) : [changes]) {
      this.node(to).apply(this.#carry(list));
    }
  }

  node(id: string): Stub.MultiLeaderNode {
    const options = { id, clock: { now: () => this.#clocksMs.get(id) ?? 0 } };
    if (!this.#nodes.has(id)) this.#nodes.set(id, new this.#Node(options));
    if (this.#carry === frozen) Object.assign(options, { id: "?", clock: { now: () => 0 } });
    return this.#nodes.get(id)!;
  }
}
