import { fork, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { BUILT } from "../../katas/catalog/paths.ts";
import type { Socket } from "../../kit/infra.ts";
import type { Counters } from "../counters.ts";
import type { LiveInstance, Note } from "../fleet.ts";
import { ServeError } from "../plan.ts";
import type { FromInstance, InstancePlan, ToInstance } from "./instance-messages.ts";

interface Pending {
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: Error) => void;
}

/** An instance in a process of its own, as the serving process sees it. */
export class InstanceProcess implements LiveInstance {
  readonly slot: number;
  readonly onDeath = new Set<() => void>();
  /** Rejects with a ServeError if it cannot boot. */
  readonly ready: Promise<void>;
  isUp = false;
  readonly #child: ChildProcess;
  readonly #pending = new Map<number, Pending>();
  readonly #sockets = new Map<number, Socket<unknown>>();
  #nextId = 0;

  constructor(slot: number, plan: InstancePlan, counters: Counters, note: Note) {
    this.slot = slot;
    this.#child = fork(BUILT.instanceWorker, { stdio: ["ignore", "inherit", "inherit", "ipc"] });
    this.ready = new Promise((resolve, reject) => {
      this.#child.on("message", (message: FromInstance) => {
        if (message.kind === "ready") {
          this.isUp = !this.#child.killed;
          resolve();
        } else if (message.kind === "failed") reject(new ServeError(message.code, message.params));
        else this.#receive(message, counters, note);
      });
      this.#child.once("exit", () => {
        reject(new ServeError("service-does-not-start", { why: "its process ended." }));
        this.#afterExit();
      });
    });
    this.#send(plan);
  }

  call(method: string, args: unknown, socket?: Socket<unknown>): Promise<unknown> {
    const id = this.#nextId++;
    if (!this.isUp) return Promise.reject(new Error("the instance was killed"));
    if (socket !== undefined) {
      this.#sockets.set(id, socket);
      void socket.closed.then(() => {
        this.#sockets.delete(id);
        this.#send({ kind: "socket-closed", id });
      });
    }
    this.#send({ kind: "call", id, method, args, hasSocket: socket !== undefined });
    return new Promise((resolve, reject) => this.#pending.set(id, { resolve, reject }));
  }

  kill(): void {
    this.isUp = false;
    this.#child.kill("SIGKILL");
  }

  /** Kills it, and resolves once it has ended. */
  async end(): Promise<void> {
    if (this.#child.exitCode !== null || this.#child.signalCode !== null) return;
    this.kill();
    await once(this.#child, "exit");
  }

  #receive(message: FromInstance, counters: Counters, note: Note): void {
    switch (message.kind) {
      case "note":
        return note(message.text);
      case "send":
        return this.#sockets.get(message.id)?.send(message.message);
      case "counted":
        for (const name of Object.keys(counters) as (keyof Counters)[])
          counters[name] += message.counters[name];
        return;
      case "result":
        return this.#take(message.id)?.resolve(message.result);
      case "error":
        return this.#take(message.id)?.reject(new Error(message.message));
      default:
    }
  }

  #take(id: number): Pending | undefined {
    const pending = this.#pending.get(id);
    this.#pending.delete(id);
    return pending;
  }

  #afterExit(): void {
    this.isUp = false;
    for (const { reject } of this.#pending.values()) reject(new Error("the instance was killed"));
    for (const listener of this.onDeath) listener();
  }

  /** The callback swallows the error of a process that has just ended. */
  #send(message: InstancePlan | ToInstance): void {
    this.#child.send(message, () => {});
  }
}
