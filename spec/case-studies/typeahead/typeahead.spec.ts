/** Properties of `typeahead`. Rule numbers refer to its README.md. */
import {
  call,
  construct,
  defineSpec,
  equal,
  notIntegersIn,
  stringify,
  system,
  withSteps,
} from "kata/harness";
import type * as Stub from "../../../katas/case-studies/typeahead/stub.ts";
import { crowdCases } from "./cases.ts";
import {
  falling,
  MAX_K,
  mixed,
  type Setup,
  special,
  spelled,
  SPELLINGS,
  surrogates,
  tied,
} from "./inputs.ts";
import { naiveFold, NaiveTypeahead } from "./model.ts";

function open({ Typeahead }: Pick<typeof Stub, "Typeahead">, { maxK }: Setup): object {
  const box = maxK === undefined ? new Typeahead() : new Typeahead({ maxK });
  return withSteps(box, {
    suggest: (prefix: string, k: unknown) =>
      box.suggest(prefix, typeof k === "number" ? k : (maxK ?? 10)),
  });
}

defineSpec<typeof Stub>("typeahead", ({ Typeahead, fold }, check) => {
  const likeNaive = system({ Typeahead }, open, { ignores: ["record"] }).against({
    Typeahead: NaiveTypeahead,
  });

  check.model(
    "matches-model",
    {
      claim: "every answer matches filtering and sorting all texts",
      rule: [3, 4, 5],
      points: 35,
      runs: 40,
      swarmRuns: 100,
    },
    mixed,
    likeNaive,
  );

  check.model(
    "weight-updates",
    {
      claim: "when a text falls or disappears, the next best takes its place",
      rule: [3, 4],
      points: 25,
      runs: 40,
      cases: crowdCases({ Typeahead }),
    },
    falling,
    likeNaive,
  );

  check.model(
    "ties",
    { claim: "equal weights are ordered by text", rule: 5, points: 14, runs: 20 },
    tied,
    likeNaive,
  );

  check.vector(
    "fold",
    { claim: "fold normalizes, lowercases, trims and collapses whitespace", rule: 1, points: 5 },
    SPELLINGS,
    (text) => equal(fold(text), naiveFold(text), `fold(${stringify(text)})`),
  );

  check.model(
    "folding",
    {
      claim: "all spellings of a text are one entry, and a prefix keeps one trailing space",
      rule: [1, 2],
      points: 10,
      runs: 40,
    },
    spelled,
    likeNaive,
  );

  check.model(
    "unicode-prefix",
    { claim: "a surrogate pair is one character", rule: [6, 8], points: 3, runs: 20, polish: true },
    surrogates,
    likeNaive,
  );

  check.model(
    "hostile-texts",
    { claim: "no character or word is special", rule: 6, points: 2, runs: 40, polish: true },
    special,
    likeNaive,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a typeahead", rule: 7, points: 3, runs: 10, polish: true },
    // A limit that was changed from outside shows in what is refused.
    mixed.with({ setup: { maxK: [2] }, reads: { suggest: [6, ["", "a"], [MAX_K, 3]] } }),
    system({ Typeahead }, open, { ignores: ["record"], throws: ["RangeError"] }),
  );

  const holding = (options?: Stub.TypeaheadOptions): Stub.Typeahead => {
    const box = new Typeahead(options);
    box.record("a", 2);
    return box;
  };
  check.refuses(
    "bad-input",
    {
      claim: "a bad option, text, delta or k is a RangeError and changes nothing",
      rule: 8,
      points: 3,
      polish: true,
    },
    {
      given: () => holding(),
      unchanged: (box) => [box.size, box.suggest("", 10)],
      RangeError: [
        ...["", " \t", "a".repeat(201), "😀".repeat(201), "İ".repeat(101)].map((text) =>
          call("record", text),
        ),
        ...[0.5, Number.NaN, Infinity, -Infinity, 2 ** 53, -(2 ** 53)].flatMap((delta) => [
          call("record", "a", delta),
          call("record", "b", delta),
        ]),
        ...notIntegersIn(0, 10).flatMap((k) => [call("suggest", "a", k), call("suggest", "b", k)]),
      ],
    },
    ...[1, 2, 50].map((maxK) => ({
      given: () => holding({ maxK }),
      RangeError: [call("suggest", "a", maxK + 1)],
    })),
    {
      given: () => ({ Typeahead }),
      RangeError: notIntegersIn(1, 50).map((maxK) => construct("Typeahead", { maxK })),
    },
  );
});
