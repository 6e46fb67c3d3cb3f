import { mkdirSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import { pathToFileURL } from "node:url";
import { rolldown } from "rolldown";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { BUILT } from "../../../graders/katas/catalog/paths.ts";
import { findKata } from "../../../graders/katas/catalog/read-index.ts";

/*
 * `npm run bench:peers [slug…]`: compares our fastest solutions (the file in alt/ tagged `@fastest`,
 * or else the reference) with popular packages for the same job, in one process, in short alternating
 * rounds. The packages are declared and installed in cli/dev/bench/peers, separately from kata's.
 */
const PEERS = join(PACKAGE_ROOT, "cli/dev/bench/peers");
const OUT = join(PEERS, "node_modules/.kata");
const ROUNDS = 41;
const WARM_UP_ROUNDS = 10;
/** How long the reference's part of a round should take. */
const ROUND_MS = 3;

type Call = () => unknown;

/** One workload for both sides. Each side returns the function to time, which may be async. */
interface Contest {
  readonly id: string;
  readonly what: string;
  readonly reference: (subject: object) => Call | Promise<Call>;
  readonly peer: (peer: object) => Call | Promise<Call>;
}

/** A module of cli/dev/bench/peers: a kata's interface implemented with a package, or custom contests. */
interface Peer {
  readonly note?: string;
  readonly contests?: readonly Contest[];
}

interface Bench {
  readonly workloads?: readonly { id: string; what: string; setup: Contest["peer"] }[];
}

const requested = process.argv.slice(2);
const slugs = readdirSync(PEERS, { withFileTypes: true })
  .filter((entry) => entry.isDirectory() && entry.name !== "node_modules")
  .map(({ name }) => name)
  .filter((slug) => requested.length === 0 || requested.includes(slug));
if (slugs.length === 0) throw new Error(`${PEERS} has no peers for ${requested.join(", ")}`);

rmSync(OUT, { recursive: true, force: true });
mkdirSync(OUT, { recursive: true });
process.stdout.write("Above 1x our solution is ahead of the package.\n");
for (const slug of slugs) {
  const { paths } = await findKata({ root: PACKAGE_ROOT }, slug);
  const { bench } = (await load(paths.bench, `${slug}.bench`)) as { bench: Bench };
  const fastest =
    readdirSync(paths.altDir)
      .map((name) => join(paths.altDir, name))
      .find((file) => readFileSync(file, "utf8").includes("@fastest")) ?? paths.reference;
  const reference = await load(fastest, `${slug}.reference`);
  for (const file of readdirSync(join(PEERS, slug))) {
    const name = basename(file, ".ts");
    const peer = (await load(join(PEERS, slug, file), `${slug}.${name}`)) as Peer;
    const about = peer.note === undefined ? "" : `\n  ${peer.note}`;
    process.stdout.write(`\n${slug} (${basename(fastest)}): ${name} ${versionOf(name)}${about}\n`);
    for (const { id, what, ...sides } of peer.contests ?? contestsOf(bench)) {
      const ratio = await compare(await sides.reference(reference), await sides.peer(peer));
      process.stdout.write(`  ${`${ratio.toFixed(2)}x`.padStart(8)}  ${id}: ${what}\n`);
    }
  }
}

/** The kata's own workloads, with the package as the attempt. */
function contestsOf({ workloads = [] }: Bench): Contest[] {
  return workloads.map(({ id, what, setup }) => ({ id, what, reference: setup, peer: setup }));
}

/** The median ratio of the package's time to the reference's. */
async function compare(reference: Call, peer: Call): Promise<number> {
  let calls = 1;
  while ((await timeOf(reference, calls)) < ROUND_MS) calls *= 2;
  const ratios: number[] = [];
  for (let round = -WARM_UP_ROUNDS; round < ROUNDS; round += 1) {
    const isPeerFirst = round % 2 === 0;
    const first = await timeOf(isPeerFirst ? peer : reference, calls);
    const second = await timeOf(isPeerFirst ? reference : peer, calls);
    if (round >= 0) ratios.push(isPeerFirst ? first / second : second / first);
  }
  return ratios.toSorted((a, b) => a - b)[Math.floor(ROUNDS / 2)] ?? Number.NaN;
}

async function timeOf(call: Call, calls: number): Promise<number> {
  const started = performance.now();
  for (let i = 0; i < calls; i += 1) {
    const answer = call();
    if (answer instanceof Promise) await answer;
  }
  return performance.now() - started;
}

/** Compiles a module into the peers' node_modules, where its imports resolve, and loads it. */
async function load(file: string, name: string): Promise<object> {
  const output = join(OUT, `${name}.mjs`);
  const build = await rolldown({
    input: file,
    platform: "node",
    tsconfig: false,
    logLevel: "silent",
    resolve: { alias: { "kata/kit": BUILT.kit, "kata/harness": BUILT.harness } },
    external: (id) => !/^[./]/.test(id) && !id.startsWith("kata/"),
    treeshake: { moduleSideEffects: false },
  });
  await build.write({ file: output, format: "esm", codeSplitting: false });
  await build.close();
  return (await import(pathToFileURL(output).href)) as object;
}

function versionOf(name: string): string {
  const manifest = join(PEERS, "node_modules", name, "package.json");
  return (JSON.parse(readFileSync(manifest, "utf8")) as { version: string }).version;
}
