/** The steps of a script, on a registry or on a client. The statement explains them under "Examples". */
import { equal, verbatim } from "kata/harness";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/resilience/service-registry/stub.ts";
import { A, type Setup } from "./inputs.ts";

const START_MS = 1_700_000_000_000;

/** As with `setTimeout`, a delay may be negative. */
export class Timers extends VirtualScheduler {
  override after(delayMs: number, callback: () => void): () => void {
    return super.after(Math.min(Math.max(0, Math.ceil(delayMs)), 2 ** 52), callback);
  }
}

export function describe({ service, instanceId, address, metadata = {} }: Stub.Instance): string {
  const pairs = Object.entries(metadata).map(([key, value]) => ` ${key}=${value}`);
  return `${service}/${instanceId} at ${address}${pairs.sort().join("")}`;
}

export function tell({ version, instances }: Stub.Snapshot): string {
  return `version ${version} [${instances.map(describe).join(", ")}]`;
}

export function registrySteps(
  it: Pick<typeof Stub, "ServiceRegistry">,
  { timersAreLate, isRude }: Setup,
): object {
  const timers = new Timers(undefined, START_MS);
  const options = { scheduler: timers };
  const registry = new it.ServiceRegistry(options);
  if (isRude) Object.assign(options, { scheduler: undefined });
  const [issued, leases] = [new Set<string>(), new Map<string, string[]>()];
  const stops = new Map<string, () => void>();
  const heard: [watch: string, text: string][] = [];
  const leaseOf = (id: string, age = 0): string => leases.get(id)?.at(-1 - age) ?? "unknown";
  const steps: Record<string, (...args: never[]) => unknown> = {
    register(instanceId: string, ttlMs: number, more?: Partial<Stub.Instance>) {
      const lease = registry.register(
        { ...A, instanceId, ...more, ...(more?.metadata && { metadata: { ...more.metadata } }) },
        ttlMs,
      );
      equal(issued.has(lease), false, "whether the lease ID was used before");
      issued.add(lease);
      leases.set(instanceId, [...(leases.get(instanceId) ?? []), lease]);
    },
    heartbeat: (id: string, age?: number) => registry.heartbeat(leaseOf(id, age)),
    deregister: (id: string, age?: number) => registry.deregister(leaseOf(id, age)),
    resolve: (service: string) => verbatim(tell(registry.resolve(service))),
    watch(name: string, service: string) {
      if (stops.has(name)) return;
      const listener = (snapshot: Stub.Snapshot): void => {
        const when = timersAreLate ? "" : ` at ${timers.now() - START_MS} ms`;
        heard.push([name, `${name} got ${tell(snapshot)}${when}`]);
        if (isRude) spoil(snapshot);
      };
      stops.set(name, registry.watch(service, listener));
    },
    stop(name: string) {
      stops.get(name)?.();
      stops.delete(name);
    },
    advance: (ms: number) => timers.advanceSync(ms, 30_000),
    stall: (ms: number) => timers.stall(ms),
  };
  // The order of listeners is free, and so is when they hear of an expiry whose timer is late.
  const withHeard =
    (method: string) =>
    (...args: never[]): unknown => {
      const answer = steps[method]!(...args);
      if (heard.length === 0 || (timersAreLate && method !== "advance")) return answer;
      const texts = heard
        .splice(0)
        .sort(([a], [b]) => a.localeCompare(b))
        .map(([, text]) => text);
      return answer === undefined ? texts : [answer, ...texts];
    };
  return Object.fromEntries(Object.keys(steps).map((method) => [method, withHeard(method)]));
}

/** A client on a registry that only hands out lists. */
export function clientSteps(it: Pick<typeof Stub, "DiscoveryClient">): object {
  const listeners = new Set<(snapshot: Stub.Snapshot) => void>();
  let [version, ids] = [0, ["a", "b"]];
  const snapshot = (): Stub.Snapshot => ({
    version,
    instances: ids.map((instanceId) => ({ ...A, instanceId })),
  });
  const watch: Stub.ServiceRegistry["watch"] = (service, listener) => {
    equal(service, "s", "the watched service");
    listeners.add(listener);
    listener(snapshot());
    return () => void listeners.delete(listener);
  };
  const open = (): Stub.DiscoveryClient => {
    const registry = { watch };
    const made = new it.DiscoveryClient(registry, "s");
    // The watch must have begun by now.
    registry.watch = () => () => {};
    return made;
  };
  let client = open();
  return {
    publish(list: string[]) {
      [version, ids] = [version + 1, list];
      for (const listener of listeners) listener(snapshot());
    },
    next() {
      const instance = client.next();
      return instance && describe(instance);
    },
    closeAndReplace() {
      client.close();
      client = open();
      return { watches: listeners.size };
    },
  };
}

/** What is frozen stays as it is. */
function spoil({ instances }: Stub.Snapshot): void {
  for (const it of instances) Reflect.set(it.metadata ?? it, "address", "spoiled");
  Reflect.set(instances, "length", 0);
}
