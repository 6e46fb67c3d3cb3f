/** Properties of `leaderboard`. Rule numbers refer to its README.md. */
import { call, defineSpec, equal, notIntegersIn, onShortStack, system, upTo } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/leaderboard/stub.ts";
import { lists, mixed, season, ties } from "./inputs.ts";
import { NaiveBoard } from "./model.ts";

defineSpec<typeof Stub>("leaderboard", ({ Leaderboard }, check) => {
  const ranking = system({ Leaderboard }, (it) => new it.Leaderboard(), { ignores: ["set"] });
  const likeNaive = ranking.against({ Leaderboard: NaiveBoard });

  check.model(
    "matches-model",
    {
      claim: "every answer matches a board that sorts all its players each time",
      rule: [1, 2, 4, 5],
      points: 32,
      runs: 25,
      swarmRuns: 80,
    },
    mixed,
    likeNaive,
  );

  check.model(
    "ties",
    {
      claim: "equal scores share a rank, and are listed in the order they were reached",
      rule: [2, 3, 4],
      points: 22,
      runs: 25,
    },
    ties,
    likeNaive,
  );

  check.model(
    "list-ends",
    {
      claim: "a list stops at its length or at the end of the board",
      rule: 5,
      points: 18,
      runs: 25,
    },
    lists,
    likeNaive,
  );

  check.vector(
    "large-board",
    {
      claim: "the answers stay right while thousands of players join, move and leave",
      rule: [1, 2, 4, 5],
      points: 12,
    },
    [
      { players: 40, distinctScores: 10 },
      { players: 400, distinctScores: 1_000_000 },
      { players: 2_000, distinctScores: 3 },
    ],
    ({ players, distinctScores }) => {
      const [subject, model] = [likeNaive.subject({}), likeNaive.model({})];
      for (const [i, step] of season(players, distinctScores, 1).entries()) {
        const [actual, expected] = [subject(step), model(step)];
        const what = `call ${i + 1}, ${step.text}`;
        if (Array.isArray(actual) && Array.isArray(expected)) {
          for (const [at, entry] of expected.entries()) equal(actual[at], entry, `${what}[${at}]`);
          equal(actual.length, expected.length, `${what}.length`);
        } else equal(actual, expected, what);
      }
    },
  );

  check.model(
    "any-names",
    {
      claim: "players are told apart, whatever their names",
      rule: 6,
      points: 3,
      runs: 20,
      polish: true,
    },
    mixed.with({ hostileKeys: true }),
    likeNaive,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a board", rule: 6, points: 3, runs: 6, polish: true },
    mixed.with({ reads: { top: [6, [10]] } }),
    ranking,
  );

  check.refuses(
    "bad-input",
    {
      claim: "a bad argument is a RangeError and changes nothing",
      rule: 7,
      points: 4,
      polish: true,
    },
    {
      given: () => {
        const board = new Leaderboard();
        for (const player of ["a", "b"]) board.set(player, 1e12);
        board.set("last", -1e12);
        return board;
      },
      unchanged: (board) => [board.size, board.top(10)],
      RangeError: [
        ...notIntegersIn(-1e12, 1e12).flatMap((n) => [call("set", "a", n), call("add", "new", n)]),
        call("add", "a", 1),
        call("add", "last", -1),
        // The sum rounds to an integer.
        call("add", "a", -1e-9),
        ...notIntegersIn(0, 1e9).flatMap((n) => [call("top", n), call("around", "a", n)]),
        call("around", "unknown", -1),
        call("set", "", 1),
        call("add", "", 1),
        call("remove", ""),
        call("rank", ""),
        call("around", "", 1),
      ],
    },
  );

  // Last, because a tree that is not balanced overflows the stack or hangs here.
  check.vector(
    "launch-day",
    {
      claim: "a board copes when every player joins with the same score",
      rule: 8,
      points: 6,
      cases: {
        "p0 to p65999 join with the same score, and then p0 loses a point": () => {
          const board = new Leaderboard();
          for (const i of upTo(66_000)) board.set(`p${i}`, 1e12);
          board.add("p0", -1);
          equal(board.top(1), [{ rank: 1, player: "p1", score: 1e12 }], "top(1)");
          const lastTwo = [
            { rank: 1, player: "p65999", score: 1e12 },
            { rank: 66_000, player: "p0", score: 1e12 - 1 },
          ];
          equal(board.around("p0", 1), lastTwo, 'around("p0", 1)');
          equal([board.rank("p0"), board.size], [66_000, 66_000], 'rank("p0") and size');
          equal(board.top(70_000).length, 66_000, "the length of top(70000)");
        },
      },
    },
    [{ players: 38_000 }],
    ({ players }) => {
      const board = new Leaderboard();
      for (let i = 1; i <= players; i += 1) board.set(`p${i}`, 0);
      const lastTwo = [players - 1, players].map((i) => ({ rank: 1, player: `p${i}`, score: 0 }));
      equal(board.around(`p${players}`, 1), lastTwo, `around("p${players}", 1)`);
      equal(
        onShortStack(() => board.around("p19000", 18_000)).length,
        36_001,
        'the length of around("p19000", 18000)',
      );
      equal(
        onShortStack(() => board.top(players)).length,
        players,
        `the length of top(${players})`,
      );
    },
  );
});
