import { cpSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { Candidate } from "./candidate.ts";
import { LiveCli } from "./live-cli.ts";
import { awkwardFolder, runCli } from "./run-cli.ts";

const DIR = "attempts/merkle-tree";
const FILE = `${DIR}/merkle-tree.ts`;

/** An attempt that implements only level 1, from RFC 6962, section 2.1. */
const ROOT_ONLY = `type Hash = (data: Uint8Array) => Uint8Array;
export class MerkleTree {
  readonly #root: Uint8Array;
  readonly size: number;
  constructor(leaves: readonly Uint8Array[], hash: Hash) {
    const of = (part: readonly Uint8Array[]): Uint8Array => {
      if (part.length === 0) return hash(new Uint8Array());
      if (part.length === 1) return hash(Uint8Array.from([0, ...part[0]!]));
      const left = 2 ** Math.ceil(Math.log2(part.length) - 1);
      return hash(Uint8Array.from([1, ...of(part.slice(0, left)), ...of(part.slice(left))]));
    };
    this.#root = of(leaves);
    this.size = leaves.length;
  }
  get root(): Uint8Array { return this.#root.slice(); }
  // more
}
`;

test("an attempt sees and is asked one level; passing it opens the next beside the untouched file", async () => {
  const user = new Candidate();
  await user.kata("start", "merkle-tree");
  const seen = async () =>
    [
      ...readdirSync(join(user.dir, DIR))
        .filter((name) => /\.(ts|md)$/.test(name))
        .map((name) => user.read(`${DIR}/${name}`)),
      await user.kata("show", "merkle-tree", "--rules"),
    ].join("\n");
  expect(await seen()).not.toMatch(/verifyInclusion|MerkleMap|differingBuckets/);

  user.write(FILE, ROOT_ONLY);
  user.minute = 8;
  const first = await user.kata("grade", "merkle-tree");
  expect(first).toContain("level 1 passed");
  expect(first).toContain("Level 2 is open");
  expect(user.read(FILE)).toBe(ROOT_ONLY);
  expect(await seen()).toContain("verifyInclusion");
  expect(await user.kata("show", "merkle-tree")).toMatch(/Level 2 of 4[^]*Level 1 of 4/);
  expect(await seen()).not.toMatch(/MerkleMap|differingBuckets/);
  expect(await user.json("status")).toMatchObject({ passed: 0 });
  expect(await user.kata("history", "merkle-tree")).toContain("level 1 in 8 min");
  const stubs = user.read(`${DIR}/level-2.ts`);
  // Simulates the empty file that earlier releases left when the disk was full.
  user.write(`${DIR}/level-2.ts`, "");
  expect(await user.kata("grade", "merkle-tree")).toMatch(/^Passed: [^]*level-2\.ts/);
  expect(user.read(`${DIR}/level-2.ts`)).toBe(stubs);

  const withProofs = ROOT_ONLY.replace("// more", "proof(_: number): Uint8Array[] { return []; }");
  user.write(
    FILE,
    `${withProofs.replace("[1, ...", "[2, ...")}export const verifyInclusion = () => true;`,
  );
  const second = await user.json("grade", "merkle-tree");
  expect(second).toMatchObject({
    levels: { judged: 2, of: 4, minutes: [8] },
    properties: [
      { id: "rfc-roots", outcome: "violated" },
      { id: "proofs-verify" },
      { id: "proofs-reject" },
      { id: "odd-proofs", polish: true },
    ],
  });
});

test("watch announces the next level, and keeps the points of the last", async () => {
  const user = new Candidate();
  await user.kata("start", "merkle-tree");
  user.write(FILE, ROOT_ONLY);
  const watch = new LiveCli(user.dir, ["watch", "merkle-tree"], {}, "pipes");
  await watch.read(/Level 2 of 4: Proofs[^]*Add MerkleTree.proof, verifyInclusion/);
  await watch.stop();
  expect(watch.output).not.toContain("ungradable");
  expect(user.read(".kata/history.ndjson")).toContain('"verdict":"passed"');
});

test("a finished solution passes every level in one grade", async () => {
  const user = new Candidate();
  await user.kata("start", "merkle-tree");
  for (const [from, to] of [
    ["solutions/replication/merkle-tree/solution.ts", FILE],
    ["katas/replication/merkle-tree/stub.ts", `${DIR}/types.ts`],
  ] as const) {
    user.write(
      to,
      readFileSync(join(PACKAGE_ROOT, from), "utf8").replace(/"[^"]+\/stub/, '"./types'),
    );
  }
  expect(await user.json("grade", "merkle-tree", "--no-budget")).toMatchObject({
    verdict: "passed",
    levels: { judged: 4, of: 4 },
  });
});

test("--all-levels starts with the whole kata", async () => {
  const user = new Candidate();
  await user.kata("start", "merkle-tree", "--all-levels");
  expect(user.read(FILE)).toContain("differingBuckets");
});

test("verify finds a level that needs a method of a later one", async () => {
  const root = awkwardFolder();
  for (const tree of ["katas", "solutions", "spec"]) {
    const kata = join(tree, "replication/merkle-tree");
    cpSync(join(PACKAGE_ROOT, kata), join(root, kata), { recursive: true });
  }
  const manifest = join(root, "katas/replication/merkle-tree/kata.json");
  writeFileSync(
    manifest,
    readFileSync(manifest, "utf8")
      .replace('"MerkleTree.proof", ', "")
      .replace('["differingBuckets"]', '["differingBuckets", "MerkleTree.proof"]'),
  );
  // Removes the other answers, to save time.
  for (const name of ["MISTAKES.md", "alt", "wrong"])
    rmSync(join(root, "solutions/replication/merkle-tree", name), { recursive: true, force: true });
  const args = ["author", "verify", "merkle-tree", "--quick", "--language", "typescript"];
  const { stdout } = await runCli(root, args, { KATA_ROOT: root });
  expect(stdout).toContain("level 2 needs more than it shows");
});
