/** The properties that the limiters have in common. Each spec gives them its IDs, rules and points. */
import type { Check, LimiterCall, PropertyMeta, RandomMeta, Script, Scripts } from "kata/harness";
import { denialCases, keyCases, longKeyCases } from "./cases.ts";
import type { LimiterInputs } from "./inputs.ts";
import type { Decision, Judges } from "./judges.ts";

type Declare = (id: string, meta: PropertyMeta) => void;

interface Family<Setup extends object> {
  /** Under this name, because kata finds a spec's properties by searching for `check.…("id"`. */
  readonly check: {
    edgeCases(id: string, meta: PropertyMeta, edges: Scripts<Setup>): void;
    /** @param never whether no wait is long enough */
    retryAfterExact(
      id: string,
      meta: RandomMeta<Script<Setup, LimiterCall>>,
      never: (setup: Setup, cost: number) => boolean,
    ): void;
    deniedIsFree: Declare;
    keysIndependent: Declare;
    /** The last two as one property. */
    onlyOwnSpendingCounts: Declare;
    backwardClock: Declare;
    oddKeys: Declare;
    selfContainedCalls: Declare;
  };
}

export function limiterFamily<Setup extends object, Answer extends Decision>(
  check: Check,
  { laws, likeNaive, keysAreIndependent }: Judges<Setup, Answer>,
  inputs: LimiterInputs<Setup>,
): Family<Setup> {
  const { examples } = inputs;
  const strict = (): ((call: LimiterCall) => Answer) => laws.play(inputs.strict);
  const crowds = {
    runs: 60,
    swarmRuns: 0,
    examples: examples.crowded,
    cases: keyCases(strict),
  };
  return {
    check: {
      edgeCases: (id, meta, edges) =>
        check.model(
          id,
          {
            claim: "decisions stay right at the ends of every range, and after months",
            runs: 20,
            swarmRuns: 100,
            ...meta,
          },
          edges,
          likeNaive,
        ),
      retryAfterExact: (id, meta, never) =>
        check.property(
          id,
          { claim: "a denied call is allowed after retryAfterMs, and not 1 ms sooner", ...meta },
          inputs.short,
          laws.retryAfterExact(never),
        ),
      deniedIsFree: (id, meta) =>
        check.property(
          id,
          {
            claim: "leaving out denied calls changes no other decision",
            runs: 50,
            swarmRuns: 0,
            cases: denialCases(strict),
            ...meta,
          },
          inputs.plain,
          laws.deniedIsFree,
        ),
      keysIndependent: (id, meta) =>
        check.property(
          id,
          { claim: "calls for other keys change no decision", ...crowds, ...meta },
          inputs.crowded,
          keysAreIndependent,
        ),
      onlyOwnSpendingCounts: (id, meta) =>
        check.property(
          id,
          {
            claim: "denied calls and calls for other keys change no decision",
            ...crowds,
            cases: { ...crowds.cases, ...denialCases(strict) },
            ...meta,
          },
          inputs.crowded,
          (script) => {
            laws.deniedIsFree(script);
            keysAreIndependent(script);
          },
        ),
      backwardClock: (id, meta) =>
        check.model(
          id,
          {
            claim: "a clock that steps back stands still, for all keys",
            runs: 40,
            polish: true,
            examples: examples.backward,
            ...meta,
          },
          inputs.backward,
          likeNaive,
        ),
      oddKeys: (id, meta) =>
        check.model(
          id,
          {
            claim: "keys are told apart, whatever their names",
            runs: 10,
            polish: true,
            examples: examples.oddKeys,
            cases: longKeyCases(strict),
            ...meta,
          },
          inputs.oddKeys,
          likeNaive,
        ),
      selfContainedCalls: (id, meta) =>
        check.property(
          id,
          {
            claim: "a call reads the clock once, and its decision never changes",
            runs: 30,
            polish: true,
            ...meta,
          },
          inputs.crowded,
          laws.keysAreIndependent,
        ),
    },
  };
}
