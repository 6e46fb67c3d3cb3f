/** Worked cases for `service-registry`: sizes and values that its generators do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/resilience/service-registry/stub.ts";
import { A } from "./inputs.ts";
import { tell, Timers } from "./steps.ts";

export function expiryCases({
  ServiceRegistry,
}: Pick<typeof Stub, "ServiceRegistry">): WorkedCases {
  return {
    "12,000 leases in services of 10 expire while the timers are late": () => {
      const scheduler = new Timers();
      const registry = new ServiceRegistry({ scheduler });
      for (const i of upTo(12_000))
        registry.register({ ...A, service: `s${Math.floor(i / 10)}`, instanceId: `i${i}` }, i + 1);
      equal(registry.resolve("s0").instances.length, 10, "instances of the first service, before");
      scheduler.stall(12_000);
      for (const i of upTo(1_200))
        equal(
          tell(registry.resolve(`s${1_199 - i}`)),
          "version 20 []",
          "each service, from the last",
        );
    },
    "1,100 leases of one service expire while the timers are late": () => {
      const scheduler = new Timers();
      const registry = new ServiceRegistry({ scheduler });
      for (const i of upTo(1_100)) registry.register({ ...A, instanceId: `i${i}` }, 10);
      equal(registry.resolve("s").instances.length, 1_100, "the instances before");
      scheduler.stall(10);
      equal(registry.resolve("s").version, 2_200, "the version afterward");
    },
  };
}

export function watchCases({ ServiceRegistry }: Pick<typeof Stub, "ServiceRegistry">): WorkedCases {
  return {
    "a watch of an unused service stops, others begin, and it stops again around a register":
      () => {
        for (const watches of [0, 1, 1_100]) {
          const registry = new ServiceRegistry({ scheduler: new Timers() });
          const stop = registry.watch("s", () => {});
          stop();
          let heard = 0;
          for (const _ of upTo(watches)) registry.watch("s", () => void (heard += 1));
          stop();
          registry.register(A, 10);
          stop();
          equal(registry.resolve("s").version, 1, "the version");
          equal(heard, 2 * watches, `snapshots that ${watches} other watches got`);
        }
      },
  };
}
