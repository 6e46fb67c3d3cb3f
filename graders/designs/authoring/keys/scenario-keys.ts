import {
  CountedCalls,
  CountedEffects,
  Effect,
  Input,
  JobsRun,
  Must,
  Never,
  Race,
  Scenario,
  ScenarioCall,
  ScenarioSetup,
  Signature,
  Wait,
} from "../../problem/scenario.ts";
import { type DescribedPart, part } from "./part.ts";

const OBSERVATION = {
  count:
    "What is counted: `successes`, `refusals`, `lostPayments`, `keptUpdates`, `unrecordedEffects` or `droppedRecords`. A lost payment is a call that was turned away after the provider took its money. A kept update is a call that was turned away after it had subtracted from contested data, or stored its own input there. An unrecorded effect is a call that was turned away after its charge or refund, and that no retry has finished. A dropped record is a call that went on after its charge or refund, although its insert of data that must be written once had hit a duplicate key. Count these only in a scenario without retries. A call that is left out is no refusal.",
  of: 'The calls and effects that are added up: `[{ "call": "buy", "by": "Ana" }, { "effect": "charge" }]`. By default, all calls count.',
  got: "What has happened if this is broken: `Both get it`.",
};

export const SCENARIO_PARTS: readonly DescribedPart[] = [
  part("Scenario setup", ScenarioSetup, {
    inputs: "The values that requests are given, by name. A statement uses one as `:seatId`.",
    requests: "The signature of each request that a scenario calls.",
    jobInputs: "The names of the inputs that background jobs and delayed steps have.",
    effects: "The steps with an effect outside the stores that scenarios count, by name.",
    start: "The starting state, in whole sentences. Users state it as rows of their own tables.",
    rowsFor:
      "The inputs that identify a starting row. A scenario gets one row for each value that its calls use.",
  }),
  part("Input", Input, {
    is: "What it is: `the seat that the fan picked`.",
    value:
      "Its value, unless a call sets another. `{caller}` stands for the caller's name, and `{call}` for the call's number.",
    formula: "Its value as a formula, such as `holdTime`. A duration is in seconds.",
    fromStart: "A time, as a formula for how long after the start of the run it is: `hour`.",
    expression:
      "Its value as an expression over the clock and other inputs: `floor(now() / :windowSeconds)`.",
    sameKindAs:
      "The input whose values fit the same column, as `checkIn` is a `night`. In a job, an effect carries this input in the place of that one.",
    listOf: "The input that holds one item of this list.",
    returnedBy:
      "The request that gives this value to the caller. That request may choose another value.",
  }),
  part("Signature", Signature, {
    inputs: "The names of the request's inputs.",
    success: "What a caller is told after a success: `Seat held`.",
    refusal: "What a caller is told otherwise: `Seat taken`.",
    follows:
      "The request that must have succeeded for the same caller. Otherwise the call is left out.",
    answers:
      "The effect that the caller must have received, as an accept needs an offer. Otherwise the call is left out. It gets the values of the first such effect that no call has answered. If there is none, the last `send` is delivered again.",
  }),
  part("Effect", Effect, {
    step: "The step's name: `push`, `send`, `call provider` or `work handler`. A provider acts once on each idempotency key.",
    in: "The requests whose steps count. `job` stands for the background jobs.",
    carries: "The inputs that say what it is about.",
    text: "What a run shows, with the inputs that it carries: `offers {tripId} to {driverId}`.",
  }),
  part("Scenario", Scenario, {
    id: "Its name, which is unique in its challenge.",
    story: "What happens, in whole sentences, without any table or technique.",
    expected: "The right outcome: `One fan gets it`.",
    onlyWith: "An input, such as a list. The scenario runs only on designs that use it.",
    onlyIfPolling:
      "A request that no user sends. The scenario runs only on designs in which it looks for its own work, and is not started by a message or for one row.",
    needs: "An input, such as a limit. The test is open until the design uses it.",
    isRetry:
      "Whether it tests a retry. It then runs only where the statements allow it, and otherwise the general rules decide.",
    with: "The inputs that differ from their usual values in the starting rows, the jobs and all calls.",
    steps:
      'What happens, in order: a call, `{ "wait": "2 * holdTime" }`, `{ "jobs": true }` to run every job now, or `{ "race": [[…], […]] }` for threads that run in every interleaving. Jobs also run during a wait.',
    never: "What must never happen.",
    must: "What must happen. Without it, a design that turns everybody away would pass.",
  }),
  part("Call in a scenario", ScenarioCall, {
    call: "The ID of the request that is called.",
    by: "The caller's name: `Ana`.",
    with: "The inputs that differ from their usual values.",
    mayCrash: "Whether the server may crash after any statement of this call.",
  }),
  part("Wait in a scenario", Wait, {
    wait: "How far the clock jumps, such as `2 * holdTime`.",
    with: "The inputs that differ for the jobs that run during this wait.",
  }),
  part("Jobs in a scenario", JobsRun, { jobs: "Runs every job of the design now." }),
  part("Race in a scenario", Race, {
    race: "Two or three threads, each a list of steps.",
    atOnce: "Whether its calls arrive in the same instant, and not a second apart.",
  }),
  part("Counted calls", CountedCalls, {
    call: "Only the calls of this request count.",
    by: "Only the calls of this caller count.",
  }),
  part("Counted effects", CountedEffects, {
    effect: "The name of the effect.",
    by: "Only the effects of this caller's calls count.",
    with: "Only the effects that carry these values count.",
  }),
  part("What must never happen", Never, {
    ...OBSERVATION,
    above: "The highest count that is allowed.",
  }),
  part("What must happen", Must, { ...OBSERVATION, atLeast: "The lowest count that is allowed." }),
];
