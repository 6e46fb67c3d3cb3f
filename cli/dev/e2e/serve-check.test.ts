import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { findServers } from "../../../graders/fixtures/real-servers.ts";
import { awkwardFolder, runCli } from "./run-cli.ts";
import { referenceOf, serverOptions } from "./served.ts";

const urls = findServers()!;
const SLOW = { timeout: 180_000 };

// A check plays its act in real time, so it mostly waits. Each has data of its own.
describe.skipIf(urls === undefined).concurrent("on real servers", () => {
  test.for([
    "url-shortener",
    "twitter",
    "uber",
    "whatsapp",
    "netflix",
    "ad-click",
    "ticket",
    "payments",
  ])("our %s survives a killed instance", SLOW, async (name) => {
    const options = [...serverOptions(urls), "--instances", "2", "--check", "--json"];
    const args = ["serve", ...referenceOf(`${name}-service`), ...options];
    const { code, stdout, stderr } = await runCli(awkwardFolder(), args);
    expect(code, stdout + stderr).toBe(0);
    const result = JSON.parse(stdout);
    expect(result).toMatchObject({ passed: true, kills: 1, problems: [] });
    expect(
      result.methods.reduce((sum: number, { count }: { count: number }) => sum + count, 0),
    ).toBeGreaterThan(40);
  });
});

test.concurrent("a service that keeps its state in memory fails, embedded", SLOW, async () => {
  const cwd = awkwardFolder();
  await runCli(cwd, ["mistake", "uber-service", "module-state", "--out", "mine.ts"]);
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

test.concurrent("the loading stops soon after a request has failed for good", SLOW, async () => {
  const cwd = awkwardFolder();
  const code = `import type { Infra } from "kata/kit";
export function createService(_infra: Infra) {
  const fail = (): Promise<never> => Promise.reject(new Error("down"));
  return { create: fail, resolve: fail, remove: fail, clicks: fail };
}`;
  writeFileSync(join(cwd, "mine.ts"), code);
  const { stdout } = await runCli(
    cwd,
    "serve url-shortener-service --file mine.ts --check --json".split(" "),
  );
  const { passed, methods } = JSON.parse(stdout);
  expect(passed).toBe(false);
  // Of 3,000 links.
  expect(methods[0].count).toBeLessThan(1_000);
});
