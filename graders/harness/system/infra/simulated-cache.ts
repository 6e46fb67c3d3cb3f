import { hash32 } from "../../../kit/hash32.ts";
import type { Cache } from "../../../kit/infra.ts";
import { formatValue } from "../cause.ts";
import type { Instance } from "../instance.ts";
import { UNIT_BYTES } from "../model.ts";
import { Node, type Call } from "../network.ts";
import { CacheMeter } from "../usage/cache-meter.ts";
import type { Wiring } from "./wiring.ts";

const KEYS_PER_SECOND = 10_000;

/** A cache on two nodes. It evicts nothing. */
export class SimulatedCache {
  readonly nodes: readonly Node[];
  readonly entries: Map<string, { readonly value: string; readonly untilMs: number }>;
  readonly #wiring: Wiring;
  readonly #meter = new CacheMeter();

  constructor(wiring: Wiring, original?: SimulatedCache) {
    const keysPerSecond = KEYS_PER_SECOND * wiring.runtime.model.size;
    this.nodes = [1, 2].map((number) => new Node(`cache ${number}`, "cache", keysPerSecond));
    this.#wiring = wiring;
    this.entries = new Map(original?.entries);
  }

  clientOf(instance: Instance): Cache {
    const { runtime, network } = this.#wiring;
    return {
      get: (keys) => {
        return this.#getAll(instance, [...keys]);
      },
      set: (key, value, { ttlMs, expect }) => {
        const sentBytes = value.length;
        return network.send(instance, {
          node: this.#nodeOf(key),
          name: "cache.set",
          key,
          units: 1 + sentBytes / UNIT_BYTES,
          sentBytes,
          detail: () => {
            const condition = expect === null ? "if absent " : expect ? "if unchanged " : "";
            return `${condition}= ${formatValue(value)} for ${ttlMs} ms`;
          },
          effect: (call) => {
            if (expect !== undefined && (this.#valueOf(key) ?? null) !== expect) return false;
            this.entries.set(key, { value, untilMs: runtime.loop.nowMs + ttlMs });
            this.#charge(call, [key]);
            return true;
          },
        });
      },
      delete: (key) =>
        network.send(instance, {
          node: this.#nodeOf(key),
          name: "cache.delete",
          key,
          units: 1,
          sentBytes: 0,
          effect: (call) => {
            this.entries.delete(key);
            this.#charge(call, [key]);
          },
        }),
    };
  }

  /** One call for each node that holds some of the keys. */
  #getAll(instance: Instance, keys: readonly string[]): Promise<(string | undefined)[]> {
    const owners = keys.map((key) => this.#nodeOf(key));
    if (owners.length === 1) return this.#getFrom(instance, owners[0]!, keys);
    const parts = this.nodes.map(async (node) => {
      const own = keys.filter((_, at) => owners[at] === node);
      return (own.length === 0 ? [] : await this.#getFrom(instance, node, own)).values();
    });
    return Promise.all(parts).then((values) =>
      owners.map((node) => values[this.nodes.indexOf(node)]?.next().value),
    );
  }

  #getFrom(
    instance: Instance,
    node: Node,
    keys: readonly string[],
  ): Promise<(string | undefined)[]> {
    return this.#wiring.network.send(instance, {
      node,
      name: "cache.get",
      key: keys[0] ?? "",
      units: keys.length,
      detail: () => keys.slice(1).join(" "),
      effect: (call) => {
        const values = keys.map((key) => this.#valueOf(key));
        for (const value of values) call.bytes += value?.length ?? 0;
        this.#charge(call, keys);
        return values;
      },
    });
  }

  #charge(call: Call, keys: readonly string[]): void {
    const { isLive, loop } = this.#wiring.runtime;
    if (isLive) return;
    call.keys = keys;
    for (const key of keys) this.#meter.charge(call, key, this.entries.get(key), loop.nowMs);
  }

  #valueOf(key: string): string | undefined {
    const entry = this.entries.get(key);
    return entry !== undefined && entry.untilMs > this.#wiring.runtime.loop.nowMs
      ? entry.value
      : undefined;
  }

  #nodeOf(key: string): Node {
    return this.nodes[hash32(key, this.#wiring.runtime.settings.seed) % this.nodes.length]!;
  }
}
