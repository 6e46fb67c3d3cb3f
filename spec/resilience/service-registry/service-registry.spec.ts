/** Judges `service-registry` by the rules in its README.md. */
import { call, defineSpec, equal, notIntegersIn, system } from "kata/harness";
import type * as Stub from "../../../katas/resilience/service-registry/stub.ts";
import { expiryCases, watchCases } from "./cases.ts";
import {
  A,
  churn,
  collisions,
  late,
  mixed,
  oneInstance,
  together,
  variants,
  weeksLong,
} from "./inputs.ts";
import { NaiveClient, NaiveRegistry } from "./model.ts";
import { judgeListeners, listeners } from "./reentrancy.ts";
import { clientSteps, registrySteps, tell, Timers } from "./steps.ts";

defineSpec<typeof Stub>("service-registry", ({ ServiceRegistry, DiscoveryClient }, check) => {
  const likeNaive = system({ ServiceRegistry }, registrySteps).against((setup) =>
    registrySteps({ ServiceRegistry: NaiveRegistry as never }, { ...setup, isRude: false }),
  );

  check.model(
    "lease-boundary",
    { claim: "a lease ends one TTL after its latest heartbeat", rule: 1, points: 13, runs: 40 },
    oneInstance.only("register", "heartbeat", "advance", "resolve").with({ stories: [weeksLong] }),
    likeNaive,
  );

  check.model(
    "fencing",
    { claim: "a dead lease cannot renew or remove anything", rule: 2, points: 13, runs: 40 },
    oneInstance,
    likeNaive,
  );

  check.model(
    "quiet-when-same",
    { claim: "only a visible change makes a version", rule: 3, points: 10, runs: 20 },
    variants,
    likeNaive,
  );

  check.model(
    "matches-model",
    { claim: "any mix of calls matches a naive registry", rule: [1, 2, 3], points: 15, runs: 40 },
    mixed,
    likeNaive,
  );

  check.model(
    "late-timers",
    {
      claim: "calls do not depend on timers being punctual",
      rule: 5,
      points: 8,
      runs: 40,
      cases: expiryCases({ ServiceRegistry }),
    },
    late,
    likeNaive,
  );

  check.model(
    "watch-is-complete",
    {
      claim: "a watcher gets every version at its instant",
      rule: [4, 6],
      points: 15,
      runs: 30,
      cases: watchCases({ ServiceRegistry }),
    },
    mixed.with({ writes: { watch: [5, ["w1", "w2"], ["s"]] }, stories: [together] }),
    likeNaive,
  );

  check.vector(
    "leaves-nothing",
    {
      claim: "one function can watch twice, and the last lease leaves no timer when it ends",
      rule: [4, 6],
      points: 4,
    },
    ["deregistered", "expired"],
    (end) => {
      const timers = new Timers();
      const registry = new ServiceRegistry({ scheduler: timers });
      const versions: number[] = [];
      const listener = ({ version }: Stub.Snapshot) => versions.push(version);
      const stop = registry.watch("s", listener);
      registry.watch("s", listener);
      registry.register(A, 1_000);
      const lease = registry.register(A, 10);
      registry.heartbeat(lease);
      stop();
      stop();
      if (end === "expired") timers.advanceSync(10);
      else registry.deregister(lease);
      equal(
        versions,
        [0, 0, 1, 1, 2],
        "what a function got from two watches, one stopped at version 1",
      );
      equal(timers.pending, 0, "timers that are still set");
    },
  );

  check.model(
    "round-robin",
    { claim: "the client continues after the last ID", rule: 8, points: 8, runs: 40 },
    churn,
    system({ DiscoveryClient }, clientSteps).against({ DiscoveryClient: NaiveClient }),
  );

  check.property(
    "reentrant-listeners",
    {
      claim: "versions arrive in order, whatever listeners do",
      rule: 7,
      points: 5,
      runs: 120,
      polish: true,
    },
    listeners,
    (plans) => judgeListeners(ServiceRegistry, plans),
  );

  check.refuses(
    "bad-input",
    {
      claim: "a bad registration is refused, and the old lease stays",
      rule: 9,
      points: 3,
      polish: true,
    },
    {
      given: () => {
        const registry = new ServiceRegistry({ scheduler: new Timers() });
        registry.register(A, 10);
        return registry;
      },
      unchanged: (registry) => tell(registry.resolve("s")),
      TypeError: [
        call("register", { ...A, service: "" }, 10),
        call("register", { ...A, instanceId: "" }, 10),
      ],
      RangeError: notIntegersIn(1, Infinity).map((ttlMs) =>
        call("register", { ...A, address: "y" }, ttlMs),
      ),
    },
  );

  check.model(
    "odd-names",
    {
      claim: "any string names a service or instance",
      rule: 10,
      points: 2,
      runs: 15,
      polish: true,
    },
    mixed.with({ hostileKeys: true, stories: [collisions] }),
    likeNaive,
  );

  check.model(
    "rude-listeners",
    {
      claim: "a listener cannot spoil what others get",
      rule: 10,
      points: 2,
      runs: 20,
      polish: true,
    },
    variants.with({
      setup: { isRude: [true] },
      writes: { watch: [5, ["w1", "w2"], ["s"]] },
    }),
    likeNaive,
  );

  check.rudeCaller(
    "rude-caller",
    {
      claim: "only calls change a registry or a client",
      rule: 10,
      points: 2,
      runs: 10,
      polish: true,
    },
    variants.only("register", "resolve"),
    system({ ServiceRegistry, DiscoveryClient }, (it) => {
      const registry = new it.ServiceRegistry({ scheduler: new Timers() });
      const client = new it.DiscoveryClient({ watch: (...args) => registry.watch(...args) }, "s");
      return {
        register: (_: string, ttlMs: number, more: object) =>
          void registry.register({ ...A, ...more }, ttlMs),
        resolve: () => [registry.resolve("s"), client.next()],
      };
    }),
  );
});
