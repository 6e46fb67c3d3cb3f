import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterEach, beforeEach, expect, test } from "vitest";
import { loadKata } from "../../catalog/catalog.ts";
import { runSpec, type SpecRun } from "./run-spec.ts";
import { WarmSpec } from "./warm-spec.ts";

const root = fileURLToPath(new URL("../../../fixtures/root", import.meta.url));
const tally = loadKata({ root }, "tally");
const CORRECT = readFileSync(tally.reference.file, "utf8").replace(
  /from "[^"]*\/stub\.ts"/,
  `from ${JSON.stringify(tally.paths.stub)}`,
);

let dir: string;
let file: string;
let warm: WarmSpec;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "kata-warm-"));
  file = join(dir, "tally.ts");
  writeFileSync(file, CORRECT);
  warm = new WarmSpec();
});
afterEach(async () => {
  await warm.close();
  rmSync(dir, { recursive: true, force: true });
});

function run(onStarted?: () => void, signal?: AbortSignal): Promise<SpecRun> {
  const subjects = [{ name: "attempt", file }];
  const plan = { slug: "tally", subjects, exports: ["Tally"], seed: 1 };
  warm.prepareWorker();
  return runSpec(tally, plan, {
    warm,
    ...(signal === undefined ? {} : { signal }),
    onProgress: ({ kind }) => (kind === "started" ? onStarted?.() : undefined),
  });
}

const endOf = (done: SpecRun): string | undefined => done.subjects.get("attempt")?.end.kind;

test("a run that is aborted midway does not block the next one", async () => {
  expect(endOf(await run())).toBe("complete");
  const stop = new AbortController();
  const stopped = await run(() => stop.abort(), stop.signal);
  expect(stopped.process.reason).toBe("aborted");
  expect(endOf(await run())).toBe("complete");
}, 60_000);

test.each([0, 1, 5, 20, 60, 200])(
  "nor does one that is aborted after %i ms",
  async (afterMs) => {
    expect(endOf(await run())).toBe("complete");
    const stop = new AbortController();
    setTimeout(() => stop.abort(), afterMs);
    expect(["aborted", "exited"]).toContain((await run(undefined, stop.signal)).process.reason);
    expect(endOf(await run())).toBe("complete");
  },
  60_000,
);

test("nor does an attempt that exits its process or never returns", async () => {
  expect(endOf(await run())).toBe("complete");
  const loop = "\nfor (let i = 0; i < 1; i -= 1);\n";
  writeFileSync(file, CORRECT + loop);
  const stop = new AbortController();
  setTimeout(() => stop.abort(), 1_500);
  expect((await run(undefined, stop.signal)).process.reason).toBe("aborted");
  writeFileSync(file, `${CORRECT}\nprocess.exit(3);\n`);
  expect(endOf(await run())).not.toBe("complete");
  writeFileSync(file, CORRECT);
  expect(endOf(await run())).toBe("complete");
}, 60_000);
