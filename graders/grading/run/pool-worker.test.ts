import { spawn, type ChildProcess } from "node:child_process";
import { afterEach, beforeEach, expect, test } from "vitest";
import { poolWorker, type Contained } from "./pool-worker.ts";

let child: ChildProcess;
let worker: Contained;
beforeEach(() => {
  child = spawn(process.execPath, ["-e", "process.on('message', () => {})"], {
    stdio: ["ignore", "ignore", "ignore", "ipc"],
  });
  const ended = new Promise<never>((resolve) => child.once("exit", resolve as () => void));
  worker = { child, ended, kill: () => child.kill("SIGKILL") };
});
afterEach(() => {
  child.kill("SIGKILL");
});

test("an exit is reported once, whatever else goes wrong", async () => {
  const pool = poolWorker(worker);
  const received: string[] = [];
  await pool.start();
  pool.on("error", () => received.push("error"));
  pool.on("exit", () => received.push("exit"));
  child.kill("SIGKILL");
  // The channel appears open until the exit is noticed.
  for (let sent = 0; sent < 100; sent += 1) pool.send({ type: "start" } as never);
  await worker.ended;
  await new Promise((done) => setTimeout(done, 50));
  expect(received).toEqual(["exit"]);
});

test("a listener that vitest removed is not called", async () => {
  const pool = poolWorker(worker);
  const received: string[] = [];
  const listener = (): void => void received.push("exit");
  pool.on("exit", listener);
  pool.off("exit", listener);
  await pool.stop();
  expect(received).toEqual([]);
});

test("a process that is gone does not start", async () => {
  child.kill("SIGKILL");
  await worker.ended;
  await expect(poolWorker(worker).start()).rejects.toThrow("the worker is gone");
});

test("a stop request is acknowledged immediately, because the process is killed", () => {
  const pool = poolWorker(worker);
  const received: unknown[] = [];
  pool.on("message", (message) => received.push(message));
  pool.send({ type: "stop" } as never);
  expect(received).toEqual([{ type: "stopped", __vitest_worker_response__: true }]);
});

test("a worker cannot ask for a file to be copied", () => {
  const pool = poolWorker(worker);
  const received: unknown[] = [];
  pool.on("message", (message) => received.push(message));
  child.emit("message", { m: "onTaskArtifactRecord" });
  child.emit("message", { m: "onTaskUpdate" });
  expect(received).toEqual([{ m: "onTaskUpdate" }]);
});
