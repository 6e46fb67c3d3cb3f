/** A naive registry, which scans one list of leases. */
import type {
  Instance,
  RegistryOptions,
  Scheduler,
  Snapshot,
} from "../../../katas/resilience/service-registry/stub.ts";
import { describe } from "./steps.ts";

export class NaiveRegistry {
  readonly #scheduler: Scheduler;
  readonly #versions = new Map<string, number>();
  readonly #watches = new Set<{ service: string; listener: (snapshot: Snapshot) => void }>();
  /** Ascending by instance ID. */
  #leases: { id: string; instance: Instance; ttlMs: number; dueMs: number }[] = [];
  #issued = 0;

  constructor({ scheduler }: RegistryOptions) {
    this.#scheduler = scheduler;
  }

  register(given: Instance, ttlMs: number): string {
    const instance = { ...given };
    const { service, instanceId } = instance;
    const old = this.resolve(service).instances.find((it) => it.instanceId === instanceId);
    const lease = { id: `${(this.#issued += 1)}`, instance, ttlMs, dueMs: Infinity };
    this.#leases = [...this.#leases.filter((it) => it.instance !== old), lease];
    this.#leases.sort((a, b) => (a.instance.instanceId < b.instance.instanceId ? -1 : 1));
    this.heartbeat(lease.id);
    if (!old || describe(old) !== describe(instance)) this.#publish(service);
    return lease.id;
  }

  heartbeat(id: string): boolean {
    this.#expire();
    const lease = this.#leases.find((it) => it.id === id);
    if (lease === undefined) return false;
    lease.dueMs = this.#scheduler.now() + lease.ttlMs;
    this.#scheduler.after(lease.ttlMs, () => this.#expire());
    return true;
  }

  deregister(id: string): boolean {
    this.#expire();
    return this.#remove(id);
  }

  resolve(service: string): Snapshot {
    this.#expire();
    return this.#snapshot(service);
  }

  watch(service: string, listener: (snapshot: Snapshot) => void): () => void {
    const watch = { service, listener };
    listener(this.resolve(service));
    this.#watches.add(watch);
    return () => void this.#watches.delete(watch);
  }

  #expire(): void {
    const due = this.#leases.filter(({ dueMs }) => dueMs <= this.#scheduler.now());
    for (const { id } of due.sort((a, b) => a.dueMs - b.dueMs)) this.#remove(id);
  }

  #remove(id: string): boolean {
    const lease = this.#leases.find((it) => it.id === id);
    this.#leases = this.#leases.filter((it) => it !== lease);
    if (lease) this.#publish(lease.instance.service);
    return lease !== undefined;
  }

  #publish(service: string): void {
    this.#versions.set(service, (this.#versions.get(service) ?? 0) + 1);
    for (const it of this.#watches)
      if (it.service === service) it.listener(this.#snapshot(service));
  }

  #snapshot(service: string): Snapshot {
    const instances = this.#leases.map((it) => it.instance).filter((it) => it.service === service);
    return { version: this.#versions.get(service) ?? 0, instances };
  }
}

export class NaiveClient {
  readonly close: () => void;
  #instances: Instance[] = [];
  #lastId = "";

  constructor(registry: Pick<NaiveRegistry, "watch">, service: string) {
    this.close = registry.watch(service, ({ instances }) => (this.#instances = instances));
  }

  next(): Instance | null {
    const next = this.#instances.find((it) => it.instanceId > this.#lastId) ?? this.#instances[0];
    this.#lastId = next?.instanceId ?? this.#lastId;
    return next ?? null;
  }
}
