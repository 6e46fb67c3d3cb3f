/** Judges `round-robin` by the rules in katas/load-balancing/round-robin/README.md. */
import fc from "fast-check";
import { call, construct, defineSpec, equal, stringify, system } from "kata/harness";
import type * as Stub from "../../../katas/load-balancing/round-robin/stub.ts";
import { sizeCases } from "./cases.ts";
import { backendLists, numberedIds } from "../pools/backend-ids.ts";
import { withPicks } from "../pools/picks.ts";
import { allOf } from "../pools/referee.ts";
import { departures, mixed, type Setup } from "./inputs.ts";
import { everyoneInEachWindow, inTurn, likeSet, membersOnly, newcomersSoon } from "./referees.ts";

defineSpec<typeof Stub>("round-robin", ({ RoundRobin }, check) => {
  const pool = system({ RoundRobin }, (it, { ids }: Setup) =>
    withPicks(new it.RoundRobin(ids && [...ids])),
  );
  const byAllRules = pool.refereedBy(allOf(likeSet, membersOnly, inTurn, everyoneInEachWindow));
  const changing = mixed.with({ stories: departures });

  check.property(
    "cycle-order",
    {
      claim: "picks cycle through the initial backends in order",
      rule: 1,
      points: 15,
      runs: 30,
      examples: [["b", "10", "9"]],
      once: [fc.constant(numberedIds(300))],
    },
    backendLists(1, 12),
    (ids) => {
      const built = new RoundRobin([...ids]);
      const expected = [...ids, ...ids, ...ids];
      equal(
        expected.map(() => built.pick()),
        expected,
        `three rounds from new RoundRobin(${stringify(ids)})`,
      );
    },
  );

  check.referee(
    "fair-window",
    {
      claim: "between changes, any `size` consecutive picks contain every backend",
      rule: 2,
      points: 15,
      runs: 40,
    },
    changing,
    pool.refereedBy(everyoneInEachWindow),
  );

  check.referee(
    "survivors-keep-order",
    {
      claim: "any two backends keep alternating while others join and leave",
      rule: [1, 3, 5],
      points: 20,
      cases: sizeCases({ RoundRobin }),
      runs: 50,
    },
    changing,
    pool.refereedBy(inTurn),
  );

  check.referee(
    "newcomer-soon",
    { claim: "a new backend is picked within one round", rule: 4, points: 10, runs: 40 },
    changing,
    pool.refereedBy(newcomersSoon),
  );

  check.referee(
    "removed-never-picked",
    { claim: "only current members are picked", rule: 5, points: 10, runs: 40 },
    changing,
    pool.refereedBy(membersOnly),
  );

  check.model(
    "results-and-no-ops",
    {
      claim:
        "a pool answers like a set, and picks like a second pool that is spared the no-op calls",
      rule: [1, 6, 7],
      points: 10,
      runs: 50,
      replaces: "empty-and-duplicates",
    },
    mixed.only("add", "remove", "pick", "picks"),
    pool.against(({ ids }) => {
      const members = new Set(ids);
      const twin = new RoundRobin([...members]);
      const spared = {
        add: (id: string) => members.size < members.add(id).size && twin.add(id),
        remove: (id: string) => members.delete(id) && twin.remove(id),
        pick: () => (members.size === 0 ? undefined : twin.pick()),
      };
      return withPicks(spared);
    }),
  );

  check.referee(
    "matches-model",
    {
      claim: "every answer follows the rules, in any mix of calls",
      rule: [1, 2, 3, 5, 6],
      points: 10,
      runs: 30,
    },
    mixed,
    byAllRules,
  );

  check.referee(
    "odd-ids",
    { claim: "an ID may contain any characters", rule: 9, points: 2, runs: 20, polish: true },
    mixed.with({ hostileKeys: true }),
    byAllRules,
  );

  check.vector(
    "any-iterable",
    { claim: "the constructor reads its iterable once", rule: 9, points: 2, polish: true },
    [["a", "b"]],
    (ids) => {
      const built = new RoundRobin(ids.values());
      equal([built.pick(), built.pick()], ids, "the picks of a pool built from an iterator");
    },
  );

  check.refuses(
    "bad-input",
    { claim: "an empty ID is refused and changes nothing", rule: 9, points: 3, polish: true },
    {
      given: () => {
        const built = new RoundRobin(["a", "b", "c"]);
        built.pick();
        return built;
      },
      // A full round ends where it began.
      unchanged: (it) => [it.size, it.pick(), it.pick(), it.pick()],
      TypeError: [call("add", ""), call("remove", "")],
    },
    { given: () => new RoundRobin([]), TypeError: [call("add", ""), call("remove", "")] },
    {
      given: () => ({ RoundRobin }),
      TypeError: [construct("RoundRobin", [""]), construct("RoundRobin", ["a", ""])],
    },
  );

  check.rudeCaller(
    "rude-caller",
    {
      claim: "a pool shares nothing with the caller's array or with other pools",
      rule: [7, 9],
      points: 3,
      runs: 15,
      polish: true,
    },
    mixed,
    pool,
  );
});
