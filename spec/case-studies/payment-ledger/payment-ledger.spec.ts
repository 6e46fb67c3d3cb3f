/** Properties of `payment-ledger`. Rule numbers refer to its README.md. */
import { call, defineSpec, notIntegersIn, system } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/payment-ledger/stub.ts";
import { historyCases } from "./cases.ts";
import * as inputs from "./inputs.ts";
import { move, NaiveLedger } from "./model.ts";

defineSpec<typeof Stub>("payment-ledger", ({ Ledger }, check) => {
  const ledger = system({ Ledger }, (it, setup: Stub.LedgerOptions) => new it.Ledger(setup));
  const likeNaive = ledger.against({ Ledger: NaiveLedger });

  check.model(
    "all-or-nothing",
    {
      claim: "a posting is applied whole, if it balances and is affordable",
      rule: [1, 2],
      points: 20,
      runs: 30,
    },
    inputs.postings,
    likeNaive,
  );

  check.model(
    "retry-safe",
    {
      claim: "a key stands for one successful request",
      rule: 3,
      points: 20,
      runs: 30,
      cases: historyCases({ Ledger }),
    },
    inputs.retries,
    likeNaive,
  );

  check.model(
    "holds",
    { claim: "held money can be spent only by one capture", rule: [2, 4], points: 20, runs: 30 },
    inputs.holds,
    likeNaive,
  );

  check.model(
    "reversals",
    {
      claim: "a posting is undone at most once, by a new posting",
      rule: [5, 6],
      points: 15,
      runs: 30,
    },
    inputs.reversals,
    likeNaive,
  );

  check.model(
    "matches-model",
    {
      claim: "every answer matches a journal that is added up anew",
      rule: [1, 2, 4, 5, 6],
      points: 17,
      runs: 40,
      swarmRuns: 100,
    },
    inputs.mixed,
    likeNaive,
  );

  check.model(
    "odd-names",
    { claim: "no key or account name is special", rule: 7, points: 2, runs: 15, polish: true },
    inputs.oddNames,
    likeNaive,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a ledger", rule: 7, points: 3, runs: 10, polish: true },
    inputs.mixed.withoutSweep(),
    ledger,
  );

  check.refuses(
    "bad-input",
    { claim: "bad input is a RangeError and changes nothing", rule: 7, points: 3, polish: true },
    {
      given: () => {
        const given = new Ledger({ mayOverdraw: ["bank"] });
        given.hold("ride", "bank", "ana", 5);
        return given;
      },
      unchanged: (given) => [given.balance("bank"), given.balance("ana")],
      RangeError: [
        call("post", "A", []),
        call("post", "A", [{ account: "ana", cents: 1 }]),
        ...notIntegersIn(1, 1e12).flatMap((cents) => [
          call("post", "A", move("bank", "ana", cents)),
          call("hold", "A", "bank", "ana", cents),
        ]),
        ...notIntegersIn(0, 1e12).map((cents) => call("capture", "A", "ride", cents)),
      ],
    },
  );
});
