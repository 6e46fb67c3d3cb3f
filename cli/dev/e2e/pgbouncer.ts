import { spawn, spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, vi } from "vitest";
import { freePort } from "../free-port.ts";
import { awkwardFolder } from "./run-cli.ts";

export const HAS_PGBOUNCER = spawnSync("pgbouncer", ["--version"]).status === 0;

/** The URL of the same database through a PgBouncer, which ends with the test. */
export async function throughPgBouncer(
  direct: string,
  mode: "transaction" | "statement",
): Promise<string> {
  const url = new URL(direct);
  const port = String(await freePort());
  const file = join(awkwardFolder(), "pgbouncer.ini");
  writeFileSync(
    file,
    `[databases]
* = host=${url.hostname} port=${url.port} user=${url.username}
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = ${port}
unix_socket_dir =
auth_type = any
pool_mode = ${mode}
`,
  );
  const child = spawn("pgbouncer", [...(process.getuid?.() === 0 ? ["-u", "nobody"] : []), file]);
  onTestFinished(() => void child.kill("SIGKILL"));
  let log = "";
  child.stderr.on("data", (text) => (log += text));
  await vi.waitFor(() => expect(log).toContain("process up"), 30_000);
  return Object.assign(url, { port }).href;
}
