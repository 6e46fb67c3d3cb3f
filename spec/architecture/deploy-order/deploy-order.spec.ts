/** Judges `deploy-order` by the rules in katas/architecture/deploy-order/README.md. */
import fc from "fast-check";
import { call, defineSpec, equal, holds, inSwarm, stringify } from "kata/harness";
import type * as Stub from "../../../katas/architecture/deploy-order/stub.ts";
import { wideCases } from "./cases.ts";
import { chain, graphs, naiveAffected, naiveWaves } from "./graphs.ts";

const IDS = ["a", "b", "c", "d", "e", "A", "10"];
const LOOKALIKES = ["a", "a-a", "a-a-a", "A", "1", "11", "111"];

defineSpec<typeof Stub>("deploy-order", ({ affected, CycleError, deployWaves }, check) => {
  function outcomeOf(services: Stub.Service[]): { waves?: string[][]; cycle?: string[] } {
    try {
      return { waves: deployWaves(services).map((wave) => wave.toSorted()) };
    } catch (error) {
      if (error instanceof CycleError) return { cycle: error.cycle };
      throw error;
    }
  }

  function judge(services: Stub.Service[]): void {
    const waves = naiveWaves(services);
    const outcome = outcomeOf(structuredClone(services));
    if (waves.flat().length === services.length) return equal(outcome, { waves }, "deployWaves");
    const { cycle = [] } = outcome;
    const isClosed = cycle.every((id, i) =>
      services
        .find((service) => service.id === id)
        ?.dependsOn.includes(cycle[(i + 1) % cycle.length]!),
    );
    holds(
      cycle.length > 0 && isClosed && new Set(cycle).size === cycle.length,
      "deployWaves",
      "a CycleError with distinct IDs, each depending on the next and the last on the first",
      stringify(outcome),
    );
  }

  check.property(
    "earliest-wave",
    { claim: "each service deploys right after its last dependency", rule: 1, points: 35 },
    inSwarm(graphs(IDS, false), graphs(LOOKALIKES, false)),
    judge,
  );

  check.property(
    "names-cycle",
    {
      claim: "a cycle is reported, without the services that only wait for it",
      rule: 2,
      points: 25,
      runs: 400,
    },
    inSwarm(graphs(IDS, true), graphs(LOOKALIKES, true)),
    judge,
  );

  check.property(
    "impact",
    {
      claim: "a change affects all that depends on it, and nothing else",
      rule: 3,
      points: 20,
      once: ["", "-"].map((dash) =>
        fc.constant<Stub.Service[]>([
          { id: "a", dependsOn: [] },
          { id: `a${dash}b`, dependsOn: [] },
          { id: `b${dash}c`, dependsOn: ["a"] },
          { id: "c", dependsOn: [`a${dash}b`] },
        ]),
      ),
    },
    inSwarm(graphs(IDS, true), graphs(LOOKALIKES, true)),
    (services) => {
      const ids = services.map(({ id }) => id);
      for (const changed of [[], ...ids.map((id) => [id]), ...ids.map((id) => [id, ids[0]!])]) {
        equal(
          affected(structuredClone(services), [...changed]).toSorted(),
          naiveAffected(services, changed),
          `affected by ${stringify(changed)}`,
        );
      }
    },
  );

  check.vector(
    "long-chain",
    {
      claim: "neither a long chain nor a wide graph overflows the stack",
      rule: 4,
      points: 10,
      cases: wideCases({ affected, deployWaves }),
    },
    [{ length: 20_000 }],
    ({ length }) => {
      const services = chain(length);
      const last = `s${length - 1}`;
      equal(deployWaves(chain(length)).length, length, "the number of waves");
      equal(affected(chain(length), [last]).length, length, "the number of affected services");
      equal(
        outcomeOf(services.with(-1, { id: last, dependsOn: ["s0"] })).cycle?.length,
        length,
        "the length of the cycle once the chain is closed",
      );
    },
  );

  const a = { id: "a", dependsOn: [] };

  check.refuses(
    "bad-input",
    { claim: "a duplicate or unknown ID is a RangeError", rule: 5, points: 5, polish: true },
    {
      given: () => ({ affected, deployWaves }),
      RangeError: [
        ...[[a, a], [{ id: "a", dependsOn: ["b"] }]].flatMap((services) => [
          call("deployWaves", services),
          call("affected", services, []),
        ]),
        call("affected", [a], ["b"]),
      ],
    },
  );

  check.property(
    "pure",
    {
      claim: "any string is an ID, and the arguments stay as they are",
      rule: 6,
      points: 5,
      polish: true,
    },
    graphs(["__proto__", "", "constructor", "a,b"], false),
    (services) => {
      judge(services);
      const given = { services, changed: services.slice(0, 1).map(({ id }) => id) };
      const lent = structuredClone(given);
      deployWaves(lent.services);
      affected(lent.services, lent.changed);
      equal(lent, given, "the arguments afterward");
    },
  );
});
