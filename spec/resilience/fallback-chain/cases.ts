/** Worked cases for `fallback-chain`: sizes and values that its generators do not reach. */
import { drainMicrotasks, equal, type WorkedCases } from "kata/harness";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/resilience/fallback-chain/stub.ts";

export function lastGoodCases({ FallbackChain }: Pick<typeof Stub, "FallbackChain">): WorkedCases {
  return {
    "the only stage wins once and then fails; handles stops a run by refusing, and later by throwing":
      async () => {
        const scheduler = new VirtualScheduler(drainMicrotasks);
        let step = "";
        const stage = {
          name: "only",
          timeoutMs: 10,
          call: () => (step === "wins" ? Promise.resolve(1) : Promise.reject(new Error("down"))),
          handles(): boolean {
            if (step === "throws") throw new Error("from handles");
            return step !== "refuses";
          },
        };
        const chain = new FallbackChain<unknown>({
          scheduler,
          stages: [stage],
          totalMs: 100,
          lastGoodMaxAgeMs: 100,
        });
        const sources: string[] = [];
        for (step of ["wins", "refuses", "fails", "throws", "fails"]) {
          const [run] = await Promise.allSettled([chain.run(), scheduler.advance(0)]);
          sources.push(run.status === "fulfilled" ? run.value.source : run.status);
        }
        equal(
          sources,
          ["only", "rejected", "last-good", "rejected", "last-good"],
          "the source of each run",
        );
      },
  };
}

export function errorCases({
  FallbackChain,
  ChainExhaustedError,
}: Pick<typeof Stub, "FallbackChain" | "ChainExhaustedError">): WorkedCases {
  const errors = (): unknown[] => [
    undefined,
    null,
    0,
    "timeout",
    ...["AbortError", "TimeoutError"].map((name) => Object.assign(new Error("its own"), { name })),
    new TypeError("its own"),
    new ChainExhaustedError([]),
  ];
  const run = (
    first: Pick<Stub.Stage<unknown>, "call" | "handles">,
  ): Promise<Stub.Outcome<unknown>> => {
    const stages = [
      { name: "first", timeoutMs: 10, ...first },
      { name: "second", timeoutMs: 10, call: () => 1 },
    ];
    const scheduler = new VirtualScheduler(drainMicrotasks);
    const outcome = new FallbackChain<unknown>({ scheduler, stages, totalMs: 100 }).run();
    return Promise.allSettled([outcome, scheduler.advance(0)]).then(() => outcome);
  };
  return {
    "the first of two stages rejects with something falsy, or with an error like the chain's own":
      async () => {
        for (const error of errors()) {
          const call = (): Promise<never> => Promise.reject(error as Error);
          const { failures } = await run({ call });
          equal(
            failures.map((it) => [it.stage, it.reason]),
            [["first", "error"]],
            `[stage, reason] for ${String(error)}`,
          );
          const isPassedOn = await run({ call, handles: () => false }).catch(
            (thrown: unknown) => thrown === error,
          );
          equal(
            isPassedOn,
            true,
            `whether run rejects with ${String(error)}, if handles refuses it`,
          );
        }
      },
    "the first stage returns an error as its value": async () => {
      equal((await run({ call: () => new Error("a value") })).source, "first", "the source");
    },
  };
}
