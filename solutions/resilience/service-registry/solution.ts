import { Heap } from "kata/kit";
import type {
  Instance,
  RegistryOptions,
  Scheduler,
  Snapshot,
} from "../../../katas/resilience/service-registry/stub.ts";

interface Lease {
  readonly id: string;
  readonly instance: Instance;
  readonly ttlMs: number;
  expiresAtMs: number;
}
interface Service {
  version: number;
  /** By instance ID. */
  readonly leases: Map<string, Lease>;
  readonly watchers: Set<(snapshot: Snapshot) => void>;
}

/*
 * Idea: every call and the timer go through #step. It expires what is due, makes the change, sets
 * the timer and only then tells the watchers. So the timer is just one more caller, and listeners
 * never see a change that is half done.
 *
 * Cost: O(log n) per lease that is renewed or ended, plus a sorted copy of the service per snapshot.
 * Invariant: a lease is in #leases, in #deadlines and in its service, or in none of them.
 */
export class ServiceRegistry {
  readonly #scheduler: Scheduler;
  readonly #services = new Map<string, Service>();
  readonly #leases = new Map<string, Lease>();
  readonly #deadlines = new Heap<Lease>(
    (a, b) => a.expiresAtMs - b.expiresAtMs || byId(a.instance, b.instance),
  );
  readonly #notifications: (() => void)[] = [];
  #cancelTimer: (() => void) | undefined;
  #issued = 0;
  /** How many steps are running: listeners start steps within steps. */
  #depth = 0;

  constructor({ scheduler }: RegistryOptions) {
    this.#scheduler = scheduler;
  }

  register(instance: Instance, ttlMs: number): string {
    if (instance.service === "" || instance.instanceId === "") throw new TypeError("empty name");
    if (!Number.isInteger(ttlMs) || ttlMs < 1) throw new RangeError(`bad ttlMs: ${ttlMs}`);
    return this.#step((nowMs) => {
      const service = this.#service(instance.service);
      const old = service.leases.get(instance.instanceId);
      if (old !== undefined) this.#revoke(old);
      const id = `lease-${(this.#issued += 1)}`;
      const lease = { id, instance: copy(instance), ttlMs, expiresAtMs: nowMs + ttlMs };
      this.#leases.set(id, lease);
      this.#deadlines.add(lease);
      service.leases.set(instance.instanceId, lease);
      if (old === undefined || !isSame(old.instance, instance)) this.#publish(service);
      return id;
    });
  }

  heartbeat(leaseId: string): boolean {
    return this.#step((nowMs) => {
      const lease = this.#leases.get(leaseId);
      if (lease === undefined) return false;
      lease.expiresAtMs = nowMs + lease.ttlMs;
      this.#deadlines.add(lease);
      return true;
    });
  }

  deregister(leaseId: string): boolean {
    return this.#step(() => {
      const lease = this.#leases.get(leaseId);
      if (lease !== undefined) this.#publish(this.#revoke(lease));
      return lease !== undefined;
    });
  }

  resolve(name: string): Snapshot {
    return this.#step(() => snapshotOf(this.#services.get(name) ?? emptyService()));
  }

  watch(name: string, listener: (snapshot: Snapshot) => void): () => void {
    const watcher = (snapshot: Snapshot): void => {
      try {
        listener(snapshot);
      } catch {
        // One broken listener must not cut off the others.
      }
    };
    return this.#step(() => {
      const service = this.#service(name);
      service.watchers.add(watcher);
      watcher(snapshotOf(service));
      return () => {
        if (!service.watchers.delete(watcher)) return;
        if (service.version === 0 && service.watchers.size === 0) this.#services.delete(name);
      };
    });
  }

  #step<Result>(change: (nowMs: number) => Result): Result {
    this.#depth += 1;
    const nowMs = this.#scheduler.now();
    while ((this.#deadlines.peek()?.expiresAtMs ?? Infinity) <= nowMs) {
      this.#publish(this.#revoke(this.#deadlines.peek()!));
    }
    const result = change(nowMs);
    this.#setTimer(nowMs);
    if (this.#depth === 1) {
      // The loop also reaches the notifications that listeners add meanwhile.
      for (const notify of this.#notifications) notify();
      this.#notifications.length = 0;
    }
    this.#depth -= 1;
    return result;
  }

  #setTimer(nowMs: number): void {
    this.#cancelTimer?.();
    const first = this.#deadlines.peek();
    this.#cancelTimer =
      first && this.#scheduler.after(first.expiresAtMs - nowMs, () => this.#step(() => {}));
  }

  #revoke(lease: Lease): Service {
    const service = this.#service(lease.instance.service);
    this.#leases.delete(lease.id);
    this.#deadlines.delete(lease);
    service.leases.delete(lease.instance.instanceId);
    return service;
  }

  #publish(service: Service): void {
    service.version += 1;
    for (const watcher of service.watchers) {
      const snapshot = snapshotOf(service);
      this.#notifications.push(() => service.watchers.has(watcher) && watcher(snapshot));
    }
  }

  #service(name: string): Service {
    if (!this.#services.has(name)) this.#services.set(name, emptyService());
    return this.#services.get(name)!;
  }
}

/** Remembers an ID and not an index, because the list changes between calls. */
export class DiscoveryClient {
  readonly #stop: () => void;
  /** `watch` sets it before the constructor returns. */
  #instances!: Instance[];
  #lastId = "";

  constructor(registry: Pick<ServiceRegistry, "watch">, service: string) {
    this.#stop = registry.watch(service, ({ instances }) => (this.#instances = instances));
  }

  next(): Instance | null {
    const instance =
      this.#instances.find((it) => it.instanceId > this.#lastId) ?? this.#instances[0];
    if (instance === undefined) return null;
    this.#lastId = instance.instanceId;
    return copy(instance);
  }

  close(): void {
    this.#stop();
  }
}

function emptyService(): Service {
  return { version: 0, leases: new Map(), watchers: new Set() };
}

function snapshotOf({ version, leases }: Service): Snapshot {
  return { version, instances: Array.from(leases.values(), (it) => copy(it.instance)).sort(byId) };
}

function byId(a: Instance, b: Instance): number {
  return a.instanceId < b.instanceId ? -1 : 1;
}

function copy(instance: Instance): Instance {
  return { ...instance, metadata: { ...instance.metadata } };
}

function isSame(a: Instance, b: Instance): boolean {
  const keys = Object.keys({ ...a.metadata, ...b.metadata });
  return a.address === b.address && keys.every((key) => a.metadata![key] === b.metadata?.[key]);
}
