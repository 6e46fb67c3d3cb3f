import { runOnClock } from "../../../../graders/katas/index.ts";
import type { SpecJob } from "../../../../graders/model/index.ts";
import { openChannel } from "../../../../graders/harness/sink.ts";
import { installBuffer } from "../install-buffer.ts";
import { connectChannel, usedMs } from "../stand-ins/host.ts";
import { receiveRuntime } from "../stand-ins/read-runtime.ts";
import type { BenchJob, PythonRuntime } from "../sandbox-job.ts";

/* Entry point of the worker in which an attempt runs. It loads the harness, then waits for its job. */

async function runJob(port: MessagePort, python: PythonRuntime | undefined): Promise<void> {
  receiveRuntime(python);
  installBuffer();
  await runOnClock(usedMs);
  const { runSpecJob } = await import("../../../../graders/katas/grading/run/spec-runner.ts");
  const { runBench } = await import("./run-bench.ts");
  await connectChannel(port);
  const job = openChannel<SpecJob | BenchJob>();
  await ("bench" in job ? runBench(job) : runSpecJob());
}

addEventListener(
  "message",
  ({ data, ports: [port] }) => port && void runJob(port, data).catch(reportError),
  {
    once: true,
  },
);
