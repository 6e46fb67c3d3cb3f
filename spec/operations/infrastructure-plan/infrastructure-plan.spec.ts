/** Judges `infrastructure-plan` by the rules in katas/operations/infrastructure-plan/README.md. */
import { call, defineSpec, equal, holds, inSwarm } from "kata/harness";
import type * as Stub from "../../../katas/operations/infrastructure-plan/stub.ts";
import { referenceCases } from "./cases.ts";
import { type Change, changes, movedChain, naiveSteps } from "./changes.ts";

const linked = inSwarm(
  changes([1, 1, 2, "a"]),
  changes([1, 1, 2, 3, "10"], ["10", "9", "1", "a", "A"]),
);
const edgesOf = (resources: Stub.Resource[]): string[][] =>
  resources.flatMap(({ name, attrs }) =>
    Object.values(attrs).flatMap((value) => (typeof value === "object" ? [[name, value.ref]] : [])),
  );

defineSpec<typeof Stub>("infrastructure-plan", ({ plan }, check) => {
  function stepsOf(change: Change): string[] {
    const { current, desired, immutable } = structuredClone(change);
    return plan(current, desired, immutable).map(({ action, name }) => `${action} ${name}`);
  }
  const hasNeededSteps = (change: Change): void =>
    equal(stepsOf(change).sort(), naiveSteps(change), "the steps, sorted");

  check.property(
    "diffs",
    {
      claim: "a resource is created, updated, replaced or deleted only as needed",
      rule: [1, 2],
      points: 25,
      runs: 200,
    },
    changes(["x", "y", ""]),
    hasNeededSteps,
  );

  check.property(
    "ripples",
    {
      claim: "a new ID changes what refers to it, and nothing else does",
      rule: [2, 3],
      points: 30,
      cases: referenceCases({ plan }),
      runs: 400,
    },
    linked,
    hasNeededSteps,
  );

  check.property(
    "safe-order",
    {
      claim: "dependencies are built first and deleted last",
      rule: [2, 4, 5],
      points: 27,
      runs: 300,
    },
    linked,
    (change) => {
      const steps = stepsOf(change);
      const buildOf = (name?: string): string =>
        steps.includes(`update ${name}`) ? `update ${name}` : `create ${name}`;
      const inOrder = (first: string, second: string): void =>
        holds(
          !steps.includes(second) || steps.indexOf(first) < steps.indexOf(second),
          "the order",
          `${first} before ${second}`,
          steps.join(", "),
        );
      for (const { name } of change.current) inOrder(`delete ${name}`, `create ${name}`);
      for (const [name, ref] of edgesOf(change.desired)) inOrder(buildOf(ref), buildOf(name));
      for (const [name, ref] of edgesOf(change.current)) inOrder(`delete ${name}`, `delete ${ref}`);
    },
  );

  // A length of 2 is the first example of replacement in Terraform's docs/destroying.md.

  check.vector(
    "whole-chain",
    {
      claim: "replacing the root of an immutable chain rebuilds all of it",
      rule: [3, 4, 5],
      points: 10,
    },
    [2, 500].map(movedChain),
    (change) => {
      const names = change.current.map(({ name }) => name);
      equal(
        stepsOf(change),
        [
          ...names.map((name) => `delete ${name}`),
          ...names.toReversed().map((name) => `create ${name}`),
        ],
        "the steps",
      );
    },
  );

  const link = (name: string, ref: string): Stub.Resource => ({ name, attrs: { link: { ref } } });
  const plain = { name: "a", attrs: {} };

  check.refuses(
    "bad-input",
    {
      claim: "a duplicate, a missing resource or a cycle is a RangeError",
      rule: 7,
      points: 5,
      polish: true,
    },
    {
      given: () => ({ plan }),
      RangeError: [
        [plain, plain],
        [link("b", "a")],
        [link("a", "a")],
        [link("a", "b"), link("b", "a")],
      ].map((desired) => call("plan", [plain], desired, [])),
    },
  );

  check.property(
    "pure",
    { claim: "the arguments stay as they are", rule: 7, points: 3, polish: true },
    linked,
    (change) => {
      const lent = structuredClone(change);
      plan(lent.current, lent.desired, lent.immutable);
      equal(lent, change, "the arguments afterward");
    },
  );
});
