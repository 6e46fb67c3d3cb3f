/** Listeners that call the registry. Their order is free, so laws judge them and not a model. */
import fc from "fast-check";
import { equal } from "kata/harness";
import type * as Stub from "../../../katas/resilience/service-registry/stub.ts";
import { A } from "./inputs.ts";
import { describe, tell, Timers } from "./steps.ts";

const actions = fc.constantFrom(
  "nothing",
  "register",
  "deregister",
  "watch",
  "stop itself",
  "stop the next",
  "throw",
);
type Action = typeof actions extends fc.Arbitrary<infer It> ? It : never;

/** For each listener, what it does on its first call, its second, and so on. */
export const listeners = fc.array(fc.array(actions, { maxLength: 6 }), {
  minLength: 1,
  maxLength: 3,
});

export function judgeListeners(
  ServiceRegistry: typeof Stub.ServiceRegistry,
  plans: Action[][],
): void {
  const timers = new Timers();
  const registry = new ServiceRegistry({ scheduler: timers });
  const watches: {
    heard: Stub.Snapshot["version"][];
    from: number;
    isStopped: boolean;
    stop?: () => void;
  }[] = [];
  const byVersion = new Map<number, string>();
  // Collected, because the registry swallows what a listener throws.
  const faults: string[] = [];
  const leases: string[] = [];
  let registered = 0;
  const register = () =>
    leases.push(registry.register({ ...A, instanceId: `i${(registered += 1)}` }, 10));
  const stop = (i: number): void => {
    watches[i]?.stop?.();
    if (watches[i]?.stop) watches[i].isStopped = true;
  };
  const watch = (plan: Action[]): void => {
    const own: (typeof watches)[number] = {
      heard: [],
      from: registry.resolve("s").version,
      isStopped: false,
    };
    const n = watches.push(own);
    let isRunning = false;
    own.stop = registry.watch("s", (snapshot) => {
      const [{ version }, instances] = [snapshot, snapshot.instances.map(describe)];
      const fault = (what: string) => faults.push(`listener ${n} got version ${version} ${what}`);
      if (isRunning) fault("while it was running");
      if (own.isStopped) fault("after it was stopped");
      if (version !== own.from + own.heard.length)
        fault(`instead of ${own.from + own.heard.length}`);
      const action = plan[own.heard.push(version) - 1];
      const before = byVersion.get(version - 1)?.split("/").length;
      if (!byVersion.has(version)) byVersion.set(version, instances.join());
      if (byVersion.get(version) !== instances.join() || before === instances.length + 1)
        fault("with the instances of another version");
      if (action === "throw") throw new Error("a broken listener");
      isRunning = true;
      if (action !== undefined && action !== "nothing" && registry.resolve("s").version < version)
        fault("before resolve showed it");
      if (action === "register") register();
      if (action === "deregister") registry.deregister(leases.pop() ?? "");
      if (action === "watch") watch([]);
      if (action === "stop itself") stop(n - 1);
      if (action === "stop the next") stop(n);
      isRunning = false;
    });
    if (own.heard.length === 0) faults.push(`watch returned before it called listener ${n}`);
  };
  const steps = [
    ...plans.map((plan) => () => watch(plan)),
    register,
    register,
    () => timers.advanceSync(100),
  ];
  for (const step of steps) {
    step();
    const latest = watches.map(({ heard }) => heard.at(-1));
    equal(faults, [], "what went wrong");
    const { version } = registry.resolve("s");
    equal(
      latest,
      watches.map(({ isStopped }, i) => (isStopped ? latest[i] : version)),
      "the latest version that each listener got",
    );
  }
  equal(
    tell(registry.resolve("s")),
    `version ${2 * registered} []`,
    "the service after all leases have expired",
  );
}
