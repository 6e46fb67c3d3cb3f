import { spawn } from "node:child_process";
import { once } from "node:events";
import { describe, test, vi } from "vitest";
import { matrixRows } from "../../../graders/fixtures/matrix.ts";
import { findServers } from "../../../graders/fixtures/real-servers.ts";
import { startOwnServer } from "./own-servers.ts";
import { awkwardFolder, MAIN, runCli } from "./run-cli.ts";
import { referenceOf, serverOptions } from "./served.ts";

const urls = findServers()!;
const SLOW = { timeout: 180_000 };

/** Between them, the first two use HTTP, sockets, the table, the cache, the queue and the bus. */
const SYSTEMS = matrixRows({
  always: ["url-shortener", "whatsapp"],
  others: ["twitter", "uber", "netflix", "ad-click", "ticket", "payments"],
});

// This check idles for more than 30 s, so the others run meanwhile.
test
  .skipIf(urls === undefined)
  .concurrent(
    "a check ends if PostgreSQL freezes while the data is loaded",
    SLOW,
    async ({ expect, onTestFinished }) => {
      const server = await startOwnServer("postgres");
      onTestFinished(() => server.remove());
      const options = [
        ...serverOptions({ ...urls, postgres: server.url }),
        "--instances",
        "2",
        "--check",
      ];
      const child = spawn(
        process.execPath,
        [MAIN, "serve", ...referenceOf("url-shortener-service"), ...options],
        { cwd: awkwardFolder() },
      );
      onTestFinished(() => void child.kill());
      const closed = once(child, "close");
      let output = "";
      for (const stream of [child.stdout, child.stderr])
        stream.on("data", (text) => (output += text));
      await vi.waitUntil(() => output.includes("Loading the data"), SLOW);
      server.signal("SIGSTOP");
      await vi.waitUntil(() => output.includes("The loading has failed"), SLOW);
      server.signal("SIGCONT");
      expect(await closed, output).toEqual([1, null]);
      expect(output).toContain("PostgreSQL does not answer");
    },
  );

// These checks run one at a time: each has real-time deadlines and several processes, so they would delay each
// other.
describe.concurrent("one check at a time", () => {
  const IN_TURN = { ...SLOW, concurrent: false };

  test.skipIf(urls === undefined).for(SYSTEMS)(
    "our %s survives a killed instance on real servers",
    IN_TURN,
    async (name, { expect }) => {
      const options = [...serverOptions(urls), "--instances", "2", "--check", "--json"];
      const args = ["serve", ...referenceOf(`${name}-service`), ...options];
      const { code, stdout, stderr } = await runCli(awkwardFolder(), args);
      expect(code, stdout + stderr).toBe(0);
      const result = JSON.parse(stdout);
      expect(result).toMatchObject({ passed: true, kills: 1, problems: [] });
      expect(
        result.methods.reduce((sum: number, { count }: { count: number }) => sum + count, 0),
      ).toBeGreaterThan(40);
    },
  );

  test("a service that keeps its state in memory fails, embedded", IN_TURN, async ({ expect }) => {
    const cwd = awkwardFolder();
    await runCli(cwd, ["author", "mistake", "uber-service", "module-state", "--out", "mine.ts"]);
    const { code, stdout } = await runCli(cwd, [
      "serve",
      "uber-service",
      "--file",
      "mine.ts",
      "--check",
    ]);
    expect(stdout).toMatch(/median +p99\n[^]*locate[^]*answers? (is|are) wrong[^]*not scored/);
    expect(code).toBe(1);
  });
});
