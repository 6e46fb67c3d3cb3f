/** What the services know of one saga, and which calls and results they can accept. */
import { equal, holds } from "kata/harness";
import type { Json, SagaResult } from "../../../katas/transactions/saga-orchestrator/stub.ts";
import type { Attempt, ScriptedStep } from "./scenario.ts";

export class Services {
  readonly input: Json;
  /** Whether a fault has given the orchestrator reason to doubt what it did. */
  isInterrupted = false;
  readonly #id: string;
  readonly #steps: readonly ScriptedStep[];
  readonly #states: { actions: number; undos: number; hasEffect: boolean; isAnswered: boolean }[];
  #lastStarted = -1;
  #isCompensating = false;

  constructor(id: string, steps: readonly ScriptedStep[]) {
    this.input = id === "order-2" ? 0 : id === "Order-1" ? null : { order: id };
    this.#id = id;
    this.#steps = steps;
    this.#states = steps.map(() => ({ actions: 0, undos: 0, hasEffect: false, isAnswered: false }));
  }

  /** Outputs are easy to mishandle: a nested list, null, what looks like a closing record, and empty values. */
  outputOf(index: number): Json {
    const receipt = { [this.#steps[index]!.name]: this.#id };
    const outputs: Json[] = [
      [receipt, []],
      null,
      { ...receipt, closed: true },
      "",
      false,
      0,
      [],
      {},
    ];
    return index < outputs.length ? outputs[index]! : receipt;
  }

  act(index: number, [input, outputs, key]: readonly unknown[]): Attempt {
    const { name, attempts } = this.#steps[index]!;
    const state = this.#states[index]!;
    equal(key, `${this.#id}/${name}/do`, "the key");
    equal(input, this.input, "the input");
    holds(!this.#isCompensating, name, "not called once compensation has begun", "called");
    const isInTurn = index >= this.#lastStarted && (this.#states[index - 1]?.isAnswered ?? true);
    holds(isInTurn, name, "called after the step before it, and before the next", "out of turn");
    equal(outputs, this.#outputsBefore(index), "the earlier outputs");
    let attempt = attempts[state.actions++] ?? attempts.at(-1)!;
    if (state.hasEffect && attempt === "is refused") attempt = "succeeds";
    state.hasEffect ||= attempt === "succeeds" || attempt === "times out after its effect";
    state.isAnswered ||= attempt === "succeeds";
    this.#lastStarted = index;
    return attempt;
  }

  undo(index: number, [input, output, key]: readonly unknown[]): "succeeds" | "fails" {
    const { name, undoFailures } = this.#steps[index]!;
    const state = this.#states[index]!;
    equal(key, `${this.#id}/${name}/undo`, "the key");
    equal(input, this.input, "the input");
    holds(index <= this.#lastInDoubt, `undo ${name}`, "not called: it never started", "called");
    equal(this.#effects(index + 1), [], `later steps that are still in effect at undo ${name}`);
    const mayBeUnknown = !state.isAnswered || (this.isInterrupted && index === this.#lastStarted);
    if (output !== undefined || !mayBeUnknown) {
      equal(output, state.isAnswered ? this.outputOf(index) : undefined, "the output");
    }
    this.#isCompensating = true;
    if (state.undos++ < undoFailures) return "fails";
    state.hasEffect = false;
    return "succeeds";
  }

  judge(result: SagaResult): void {
    const names = this.#steps.map(({ name }) => name);
    const isCompleted = result?.status === "completed";
    equal(this.#effects(0), isCompleted ? names : [], `steps in effect when ${this.#id} resolves`);
    const outputs = this.#outputsBefore(names.length);
    if (isCompleted) return equal(result, { status: "completed", outputs }, "the result");
    const candidates = names.slice(Math.max(0, this.#lastStarted), this.#lastInDoubt + 1);
    const failedStep = candidates.find((name) => name === result?.failedStep) ?? candidates[0];
    equal(result, { status: "compensated", failedStep }, "the result");
  }

  get #lastInDoubt(): number {
    const isAnswered = this.#states[this.#lastStarted]?.isAnswered ?? true;
    return this.#lastStarted + (this.isInterrupted && isAnswered ? 1 : 0);
  }

  #outputsBefore(index: number): Json[] {
    return Array.from({ length: index }, (_, i) => this.outputOf(i));
  }

  #effects(from: number): string[] {
    return this.#steps.flatMap(({ name }, i) =>
      i >= from && this.#states[i]!.hasEffect ? [name] : [],
    );
  }
}
