/** Judges `graphql-executor`. Rules are those of katas/apis/graphql-executor/README.md. */
import fc from "fast-check";
import { defineSpec, equal } from "kata/harness";
import type * as Stub from "../../../katas/apis/graphql-executor/stub.ts";
import { listCases, valueCases } from "./cases.ts";
import type { Case } from "./case.ts";
import {
  EXAMPLES,
  hostileNames,
  INVALID,
  ODDLY_INVALID,
  thrownTexts,
  largeCases,
  manyErrors,
  mixedFailures,
  notLists,
  rareMerges,
  ROOTLESS,
  slowSiblings,
  twoSchemas,
} from "./fixed-cases.ts";
import { cases, levels, lists, raced } from "./inputs.ts";
import { judgeCalls, judgeErrors, judgeMessage, run } from "./judge.ts";
import { interpret } from "./model.ts";

defineSpec<typeof Stub>("graphql-executor", ({ execute }, check) => {
  check.property(
    "model-equivalence",
    {
      claim: "the data, the resolver calls and their timing match a naive interpreter",
      rule: [1, 2, 4, 5, 6, 7, 9, 11],
      points: 22,
      runs: 80,
      once: [...rareMerges, ...slowSiblings, ...largeCases],
    },
    fc.oneof(
      { withCrossShrink: true },
      cases(true, ["query", "query", "mutation"]),
      // Without faults, all calls and their instants are known.
      cases(false, ["query", "query", "mutation"], 3),
    ),
    async (given) => {
      const [expected, played] = [interpret(given), await run(execute, given)];
      equal(played.result.data, expected.data, "data");
      judgeCalls(played, expected);
    },
  );

  check.property(
    "null-bubbling",
    {
      claim: "a failure nulls the nearest nullable position and nothing more",
      rule: [6, 7, 8],
      points: 19,
      runs: 70,
      once: [...slowSiblings, ...notLists, manyErrors],
    },
    levels,
    async (given) => {
      const [expected, played] = [interpret(given), await run(execute, given)];
      equal(played.result.data, expected.data, "data");
      judgeErrors(played, expected);
    },
  );

  check.property(
    "error-paths",
    {
      claim: "failures are reported once, at their origin, and none escapes or arrives late",
      rule: [5, 7, 8, 11],
      points: 14,
      cases: listCases({ execute }),
      runs: 90,
      examples: [ROOTLESS],
      once: [...mixedFailures("query"), ...notLists],
    },
    fc.oneof({ withCrossShrink: true }, lists, cases(true, ["query"]), cases(true, ["mutation"])),
    async (given) => {
      const [expected, played] = [interpret(given), await run(execute, given)];
      // Once data is null, the remaining fields may or may not run.
      const isOver = given.operation.kind === "mutation" && expected.data === null;
      if (!isOver) judgeErrors(played, expected);
    },
  );

  check.property(
    "merge-once",
    {
      claim: "selections with one key resolve once, and keys keep document order",
      rule: [1, 4, 5],
      points: 14,
      cases: valueCases({ execute }),
      runs: 60,
      examples: EXAMPLES,
      once: [...rareMerges, ...twoSchemas],
    },
    // With few fields to choose from, many are selected twice.
    cases(false, ["query"], 2),
    async (given) => {
      const [expected, played] = [interpret(given), await run(execute, given)];
      judgeCalls(played, expected);
      equal(
        JSON.stringify(played.result.data),
        JSON.stringify(expected.data),
        "data, including key order",
      );
    },
  );

  check.property(
    "mutation-serial",
    {
      claim: "a mutation's root field starts only after all earlier work has settled",
      rule: [9, 10],
      points: 14,
      runs: 35,
      once: [...mixedFailures("mutation"), ...slowSiblings],
    },
    fc.oneof({ withCrossShrink: true }, raced, cases(true, ["mutation", "mutation", "query"])),
    async (given) => {
      const [expected, played] = [interpret(given), await run(execute, given)];
      judgeCalls(played, expected);
      if (given.operation.kind === "mutation") {
        equal(played.overlaps, [], "root fields that started before earlier work had settled");
      }
    },
  );

  const isRefused = async (given: Case): Promise<void> => {
    const { result, calls } = await run(execute, given);
    equal(calls, [], "the resolver calls");
    equal("data" in result, false, '"data" in result');
    judgeMessage(result.errors?.[0]?.message, "the first error's message");
  };

  check.vector(
    "validate-before-run",
    {
      claim: "an invalid operation calls no resolver, and returns errors without data",
      rule: [1, 2, 3],
      points: 8,
    },
    INVALID,
    isRefused,
  );

  check.vector(
    "odd-operations",
    {
      claim: "empty selections and inherited names are invalid too",
      rule: 13,
      points: 3,
      polish: true,
    },
    ODDLY_INVALID,
    isRefused,
  );

  check.property(
    "hostile-names",
    {
      claim: "any name is a field, an alias or a type",
      rule: 13,
      points: 3,
      runs: 1,
      polish: true,
      once: hostileNames,
    },
    hostileNames[0]!,
    async (given) => {
      const [expected, played] = [interpret(given), await run(execute, given)];
      equal(JSON.stringify(played.result), JSON.stringify({ data: expected.data }), "the result");
    },
  );

  check.property(
    "thrown-texts",
    {
      claim: "a thrown value that is no Error still gets a message",
      rule: 13,
      points: 1,
      runs: 1,
      polish: true,
      once: thrownTexts,
    },
    thrownTexts[0]!,
    async (given) => judgeErrors(await run(execute, given), interpret(given)),
  );

  check.property(
    "leaves-inputs",
    {
      claim: "no input and no resolved value is modified",
      rule: 14,
      points: 2,
      runs: 5,
      polish: true,
      once: [...rareMerges, ...slowSiblings],
    },
    cases(true, ["query", "mutation"]),
    async (given) => equal((await run(execute, given)).changed, "", "what execute() modified"),
  );
});
