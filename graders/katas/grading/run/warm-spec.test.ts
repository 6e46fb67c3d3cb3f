import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterEach, beforeEach, expect, test } from "vitest";
import { loadKata } from "../../catalog/catalog.ts";
import { runSpec, type SpecProgress, type SpecRun } from "./run-spec.ts";
import { WarmSpec } from "./warm-spec.ts";

const root = fileURLToPath(new URL("../../../fixtures/root", import.meta.url));
const tally = loadKata({ root }, "tally");
const CORRECT = readFileSync(tally.reference.file, "utf8").replace(
  /from "[^"]*\/stub\.ts"/,
  `from ${JSON.stringify(tally.paths.stub)}`,
);
/** Only the last property adds the empty word, so no run ends before it is aborted. */
const ENDLESS = CORRECT.replace('if (word === "")', 'while (word === "")').replace(/throw .*/, ";");

let dir: string;
let file: string;
let warm: WarmSpec;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "kata-warm-"));
  file = join(dir, "tally.ts");
  warm = new WarmSpec();
});
afterEach(async () => {
  await warm.close();
  rmSync(dir, { recursive: true, force: true });
});

function run(source: string, options: Parameters<typeof runSpec>[2] = {}): Promise<SpecRun> {
  writeFileSync(file, source);
  const subjects = [{ name: "attempt", file }];
  const plan = { slug: "tally", subjects, exports: ["Tally"], seed: 1 };
  warm.prepareWorker();
  return runSpec(tally, plan, { warm, ...options });
}

const endOf = (done: SpecRun): string | undefined => done.subjects.get("attempt")?.end.kind;

function stepOf(progress: SpecProgress): string {
  return progress.kind === "started"
    ? `${progress.property.id} starts`
    : `${progress.record.id} ends`;
}

test.each(["the worker boots", "counts starts", "counts ends", "no-empty-word starts"])(
  "a run that is aborted when %s does not block the next one",
  async (moment) => {
    const stop = new AbortController();
    const abortAt = (step: string) => step === moment && stop.abort();
    const running = run(ENDLESS, { signal: stop.signal, onProgress: (it) => abortAt(stepOf(it)) });
    abortAt("the worker boots");
    expect((await running).process.reason).toBe("aborted");
    expect(endOf(await run(CORRECT))).toBe("complete");
  },
);

test("nor does an attempt that exits its process", async () => {
  expect(endOf(await run(`${CORRECT}\nprocess.exit(3);\n`))).not.toBe("complete");
  expect(endOf(await run(CORRECT))).toBe("complete");
});
