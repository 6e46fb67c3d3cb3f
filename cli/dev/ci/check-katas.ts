import { isDeepStrictEqual } from "node:util";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { findKatas, loadKataAt } from "../../../graders/katas/catalog/catalog.ts";
import { hasPythonEdition } from "../../../graders/katas/catalog/python-paths.ts";
import { isProven } from "../../../graders/katas/verify/content-hash.ts";
import type { Kata } from "../../../graders/model/kata.ts";
import { readVerdicts } from "../../../graders/katas/verify/verdicts/verdict-file.ts";
import { checkInBatches } from "./check-in-batches.ts";
import { chooseChecks } from "./choose-checks.ts";
import { verifyFresh } from "./verify-fresh.ts";

/*
 * `.ci/katas [--all]`: a quick check of the katas that the change can affect, then full proofs of the edited
 * katas while there is time. What a contributor recorded can fail this check, but never shorten it.
 */

/** Optional checks end this long after the start, which keeps `.ci/run` under 20 minutes. */
const TIME_LIMIT_MS = 60_000;
/** Few proofs finish in less. */
const MIN_PROOF_MS = 15_000;
const PYTHON_SAMPLE = "lru-cache";

const print = (line: string): void => void process.stdout.write(`${line}\n`);
const remainingMs = (): number => Math.round(TIME_LIMIT_MS - process.uptime() * 1_000);
const slugsOf = (chosen: readonly Kata[]): string[] => chosen.map(({ slug }) => slug);

const katas = findKatas(PACKAGE_ROOT).map((place) => loadKataAt(PACKAGE_ROOT, place));
const { base, edited, affected, reason } = chooseChecks(PACKAGE_ROOT, process.env["KATA_BASE"]);
print(reason);
process.exitCode = checkPython() && checkQuickly() && proveEdited() ? 0 : 1;

/** Python is slower, so only one kata must run. Katas that are known to be edited get half of the time. */
function checkPython(): boolean {
  const offered = slugsOf(katas.filter(({ paths }) => hasPythonEdition(paths)));
  const changed = base === undefined ? [] : edited.filter((slug) => offered.includes(slug));
  const waiting = changed.length > 0 ? changed : offered.filter((slug) => slug === PYTHON_SAMPLE);
  for (const [index, slug] of waiting.entries()) {
    if (index > 0 && remainingMs() < TIME_LIMIT_MS / 2) {
      print(
        `Python checks that are left to .ci/proofs for lack of time: ${waiting.length - index}.`,
      );
      break;
    }
    if (verifyFresh(["--quick", "--language", "python", slug], base) === "failed") return false;
  }
  return true;
}

function checkQuickly(): boolean {
  // One kata of each kind runs in any case, in case the machine or Node is what changed.
  const samples = new Map(katas.map(({ slug, manifest }) => [manifest.kind, slug])).values();
  const committed = katas.map(readVerdicts);
  // Without a base, nothing shows that a kata is affected, so the last edited ones fill the time.
  const known = base === undefined ? [] : affected;
  const required = process.argv.includes("--all") ? slugsOf(katas) : [...known, ...samples];
  const left = checkInBatches(
    { required, optional: edited },
    (slugs) => verifyFresh(["--quick", "--language", "typescript", ...slugs], base) !== "failed",
    () => remainingMs() > 0,
  );
  if (left === "failed") return false;
  if (left > 0) print(`Quick checks that are left to .ci/run --all for lack of time: ${left}.`);
  const stale = katas.filter(
    (kata, index) => !isDeepStrictEqual(readVerdicts(kata), committed[index]),
  );
  if (stale.length === 0) return true;
  print("Recorded verdicts were out of date. Run this, and commit each verdicts.json:");
  print(`  npx kata author verify --quick ${slugsOf(stale).join(" ")}`);
  return false;
}

function proveEdited(): boolean {
  const unproven = slugsOf(katas.filter((kata) => !isProven(kata)));
  const waiting = new Set([...unproven, ...edited]);
  for (const slug of waiting) {
    const result =
      remainingMs() < MIN_PROOF_MS ? "out of time" : verifyFresh([slug], base, remainingMs());
    if (result === "failed") return false;
    if (result === "out of time") break;
    // A noisy machine refuses no change. `.ci/proofs` fails if a kata stays "not measured".
    waiting.delete(slug);
  }
  if (waiting.size > 0)
    print(`Full proofs that are left to .ci/proofs for lack of time: ${waiting.size}.`);
  const neverProven = unproven.filter((slug) => waiting.has(slug));
  if (neverProven.length === 0) return true;
  print(`Nobody has proven ${neverProven.join(", ")}. Run: npx kata author verify --unproven`);
  return false;
}
