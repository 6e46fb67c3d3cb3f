import type { StepResult } from "../../model/run.ts";
import type { Plan, Program } from "../compile/program.ts";
import { closeAll } from "./connections.ts";
import type { CallState, Event, Process, World } from "./world.ts";

/** What changes while a call or a job takes one turn. */
export class Turn {
  readonly plan: Plan;
  readonly program: Program;
  readonly events: Event[] = [];
  world: World;
  process: Process;
  /** The instruction that is running, and the process before it. */
  current: Pick<Event, "instruction" | "process">;
  /** Set once the process has ended. */
  ended: CallState | undefined;
  /** Whether the process has given up the rest of its turn. */
  hasYielded = false;
  /** Whether the turn did nothing but wait. */
  isBlocked = false;

  constructor(plan: Plan, world: World, process: Process) {
    this.plan = plan;
    this.program = plan.programs[process.program] as Program;
    this.world = world;
    this.process = process;
    this.current = { process };
  }

  change(fields: Partial<Process>): void {
    this.process = { ...this.process, ...fields };
  }

  record(result: StepResult, more: Partial<Event> = {}): void {
    this.events.push({ ...this.current, result, ...more, after: this.world });
  }

  /** Ends the turn before the current instruction, which the next turn tries again. */
  yield(): void {
    this.hasYielded = true;
    this.change({ at: this.process.at - 1 });
  }

  /** @param before the world before the instruction that must wait */
  waitFor(session: string, before: World): void {
    const hasChanged = JSON.stringify(before.databases) !== JSON.stringify(this.world.databases);
    this.isBlocked = this.events.length === 0 && !hasChanged;
    this.yield();
    this.record({ kind: "waits", for: session });
  }

  end(state: CallState): void {
    this.world = closeAll(this.plan, this.world, this.process.session);
    this.ended = state;
    const last = this.events.pop() ?? { process: this.process, result: { kind: "done" } as const };
    this.events.push({ ...last, ends: state, after: this.world });
  }
}
