/**
 * @design A timer per lease, one frozen snapshot per version, and a mailbox per watcher.
 * @fastest
 */
import type {
  Instance,
  RegistryOptions,
  Scheduler,
  Snapshot,
} from "../../../../katas/resilience/service-registry/stub.ts";

interface Lease {
  readonly id: string;
  readonly instance: Instance;
  readonly ttlMs: number;
  dueMs: number;
  cancel?: () => void;
}
interface Watcher {
  readonly listener: (snapshot: Snapshot) => void;
  readonly mailbox: Snapshot[];
  isRunning: boolean;
}
interface Service {
  snapshot: Snapshot;
  leases: Lease[];
  readonly watchers: Set<Watcher>;
}

export class ServiceRegistry {
  readonly #scheduler: Scheduler;
  readonly #services = new Map<string, Service>();
  readonly #leases = new Map<string, Lease>();
  #issued = 0;

  constructor(options: RegistryOptions) {
    this.#scheduler = options.scheduler;
  }

  register(given: Instance, ttlMs: number): string {
    if (!given.service || !given.instanceId) throw new TypeError("empty name");
    if (!(Number.isInteger(ttlMs) && ttlMs > 0)) throw new RangeError("bad ttlMs");
    const instance = Object.freeze({ ...given, metadata: Object.freeze({ ...given.metadata }) });
    const service = this.#swept(instance.service);
    const old = service.leases.find((it) => it.instance.instanceId === instance.instanceId);
    if (old) this.#drop(service, old);
    const lease = {
      id: String(this.#issued++),
      instance,
      ttlMs,
      dueMs: this.#scheduler.now() + ttlMs,
    };
    this.#leases.set(lease.id, lease);
    const place = service.leases.findLastIndex(
      (it) => it.instance.instanceId < instance.instanceId,
    );
    service.leases.splice(place + 1, 0, lease);
    this.#arm(lease);
    if (!old || fingerprint(old.instance) !== fingerprint(instance)) bump(service);
    deliver(service);
    return lease.id;
  }

  /** Leaves the timer alone. When that fires too early, it sets itself again. */
  heartbeat(leaseId: string): boolean {
    const lease = this.#live(leaseId);
    if (lease) lease.dueMs = this.#scheduler.now() + lease.ttlMs;
    return lease !== undefined;
  }

  deregister(leaseId: string): boolean {
    const lease = this.#live(leaseId);
    if (!lease) return false;
    const service = this.#swept(lease.instance.service);
    this.#drop(service, lease);
    bump(service);
    deliver(service);
    return true;
  }

  resolve(name: string): Snapshot {
    const service = this.#swept(name);
    deliver(service);
    return service.snapshot;
  }

  watch(name: string, listener: Watcher["listener"]): () => void {
    const service = this.#swept(name);
    const watcher = { listener, mailbox: [service.snapshot], isRunning: false };
    service.watchers.add(watcher);
    deliver(service);
    return () => {
      if (!service.watchers.delete(watcher)) return;
      if (service.snapshot.version === 0 && service.watchers.size === 0)
        this.#services.delete(name);
    };
  }

  #live(leaseId: string): Lease | undefined {
    const lease = this.#leases.get(leaseId);
    return lease && this.#scheduler.now() < lease.dueMs ? lease : undefined;
  }

  #arm(lease: Lease): void {
    lease.cancel = this.#scheduler.after(lease.dueMs - this.#scheduler.now(), () => {
      if (this.#live(lease.id)) this.#arm(lease);
      else deliver(this.#swept(lease.instance.service));
    });
  }

  #swept(name: string): Service {
    const service: Service = this.#services.get(name) ?? {
      snapshot: frozen(0, []),
      leases: [],
      watchers: new Set(),
    };
    this.#services.set(name, service);
    const due = service.leases.filter((it) => it.dueMs <= this.#scheduler.now());
    for (const lease of due.sort((a, b) => a.dueMs - b.dueMs)) {
      this.#drop(service, lease);
      bump(service);
    }
    return service;
  }

  #drop(service: Service, lease: Lease): void {
    lease.cancel?.();
    this.#leases.delete(lease.id);
    service.leases = service.leases.filter((it) => it !== lease);
  }
}

/** Works out the rotation whenever the list changes, so that `next` is O(1). */
export class DiscoveryClient {
  readonly close: () => void;
  #list: Instance[] = [];
  #turn = 0;
  #last: Instance | undefined;

  constructor(registry: Pick<ServiceRegistry, "watch">, service: string) {
    this.close = registry.watch(service, ({ instances }) => {
      this.#list = instances;
      this.#turn = instances.filter(
        (it) => this.#last && it.instanceId <= this.#last.instanceId,
      ).length;
    });
  }

  next(): Instance | null {
    if (this.#list.length === 0) return null;
    if (this.#turn === this.#list.length) this.#turn = 0;
    this.#last = this.#list[this.#turn++]!;
    return { ...this.#last, metadata: { ...this.#last.metadata } };
  }
}

function bump(service: Service): void {
  service.snapshot = frozen(service.snapshot.version + 1, service.leases);
  for (const { mailbox } of service.watchers) mailbox.push(service.snapshot);
}

function deliver({ watchers }: Service): void {
  for (const watcher of watchers) {
    if (watcher.isRunning) continue;
    watcher.isRunning = true;
    while (watcher.mailbox.length > 0 && watchers.has(watcher)) {
      try {
        watcher.listener(watcher.mailbox.shift()!);
      } catch {
        // The contract says to swallow it.
      }
    }
    watcher.isRunning = false;
  }
}

function frozen(version: number, leases: readonly Lease[]): Snapshot {
  const instances = leases.map((it) => it.instance);
  Object.freeze(instances);
  return Object.freeze({ version, instances });
}

function fingerprint({ address, metadata = {} }: Instance): string {
  return JSON.stringify([
    address,
    Object.keys(metadata)
      .sort()
      .map((key) => [key, metadata[key]]),
  ]);
}
