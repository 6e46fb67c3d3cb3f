/** Grades byzantine-agreement on the decisions of the honest processes, whatever the algorithm. */
import { defineSpec, fail, inSwarm, stringify } from "kata/harness";
import type * as Stub from "../../../katas/consensus/byzantine-agreement/stub.ts";
import { plots, roundsFor, turnarounds, twoQuorums, type Plot, type Size } from "./plots.ts";

const ANY_SIZE: Size[] = [
  [1, 0],
  [2, 0],
  [3, 0],
  [5, 1],
  [6, 1],
  [8, 2],
  [9, 2],
];

/** Far more processes than the traitors call for. */
const ROOMY_SIZES: Size[] = [
  ...[4, 5, 6, 7, 8, 9].map((n): Size => [n, 0]),
  ...[7, 8, 9].map((n): Size => [n, 1]),
];

defineSpec<typeof Stub>("byzantine-agreement", ({ createProcess }, check) => {
  function play({ f, inputs, lies }: Plot, afterCreating?: () => void): void {
    const n = inputs.length;
    const all = inputs.map((input, id) =>
      input === "traitor" ? undefined : createProcess({ id, n, f, input }),
    );
    afterCreating?.();
    const rounds: (Stub.Bit | null | undefined)[][] = [];
    for (let round = 1; round <= roundsFor(f); round += 1) {
      const sent = all.map((each, id) => {
        if (each === undefined) return undefined;
        const bit = each.send(round);
        if (bit === 0 || bit === 1 || bit === null) return bit;
        return fail(`send(${round}) of p${id}`, "0, 1 or null", stringify(bit));
      });
      rounds.push(sent);
      const told = lies.filter((lie) => lie.round === round);
      all.forEach((each, to) => {
        const lieOf = (id: number) => told.find(({ from }) => from === id)?.says[to] ?? null;
        each?.receive(
          round,
          sent.map((bit, id) => bit ?? lieOf(id)),
        );
      });
    }
    const decided = all.flatMap((each, id) => (each ? [{ id, bit: each.decide() }] : []));
    const first = decided[0]!.bit;
    const isAgreed = decided.every(({ bit }) => bit === first);
    if (isAgreed && inputs.includes(first)) return;
    const honest = [...new Set(inputs.filter((input) => input !== "traitor"))];
    const row = (sent: (typeof rounds)[0]) =>
      sent.map((bit) => (bit === undefined ? "." : (bit ?? "-"))).join("");
    fail(
      `the decisions, after the processes sent, round by round, ${rounds.map(row).join(" ")}`,
      honest.length === 1
        ? `${honest[0]}, the input of every honest process`
        : "the same bit from all",
      decided.map(({ id, bit }) => `p${id} decides ${stringify(bit)}`).join(", "),
    );
  }

  check.property(
    "validity",
    {
      claim: "traitors cannot overturn a unanimous input",
      rule: [1, 2, 4],
      points: 25,
      runs: 300,
      swarmRuns: 0,
    },
    plots([[4, 1]], true),
    (plot) => play(plot),
  );

  check.property(
    "one-traitor",
    {
      claim: "three honest processes agree despite one traitor",
      rule: [2, 3],
      points: 30,
      runs: 2_000,
      swarmRuns: 0,
    },
    plots([[4, 1]]),
    (plot) => play(plot),
  );

  check.property(
    "two-traitors",
    {
      claim: "five honest processes agree despite two traitors",
      rule: [2, 3, 4],
      points: 25,
      runs: 2_000,
      swarmRuns: 0,
      once: turnarounds,
    },
    plots([[7, 2]]),
    (plot) => play(plot),
  );

  check.property(
    "any-size",
    {
      claim: "they also agree when n is not 3f + 1, or f is 0",
      rule: 5,
      points: 15,
      runs: 2_000,
      once: [twoQuorums],
    },
    inSwarm(plots(ANY_SIZE), plots(ROOMY_SIZES)),
    (plot) => play(plot),
  );

  check.property(
    "no-side-channels",
    {
      claim: "a second group with the opposite input changes nothing",
      rule: 6,
      points: 5,
      runs: 20,
    },
    plots([[4, 1]], true),
    (plot) => {
      const inputs = plot.inputs.map(() => (plot.inputs.includes(0) ? 1 : 0));
      play(plot, () => play({ f: 1, inputs, lies: [] }));
    },
  );
});
