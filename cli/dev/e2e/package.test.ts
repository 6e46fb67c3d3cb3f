import { spawn } from "node:child_process";
import { once } from "node:events";
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { publint } from "publint";
import { beforeAll, describe, expect, test } from "vitest";
import { filesUnder } from "../../../graders/files/files-under.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { folderWith } from "../../../graders/fixtures/folder-with.ts";
import { matrixRows } from "../../../graders/fixtures/matrix.ts";
import { GradeReport } from "../../../graders/model/grade-report.ts";
import { importsOf, isProvidedBy } from "./imports-of.ts";
import {
  bin,
  installed,
  kata,
  NODE,
  offline,
  PATH,
  prefix,
  printedAddress,
  readmeCommands,
  run,
  sizeMb,
} from "./installed-package.ts";
import { awkwardFolder, NO_BROWSER, runCli } from "./run-cli.ts";
import { urlOfSmallRepository } from "./small-repository.ts";

const INSTRUMENTER = "@stryker-mutator/instrumenter";

const INSTALL = ["install", "--prefer-offline", "--no-audit", "--no-fund"];
const hasGit = existsSync(join(PACKAGE_ROOT, ".git"));
const { dependencies } = JSON.parse(readFileSync(join(PACKAGE_ROOT, "package.json"), "utf8"));

describe.skipIf(process.platform === "win32")("the installed package", () => {
  let warnings = "";
  beforeAll(async () => {
    // Reuses the tarball that `npm pack` makes for an autograder, because packing is slow.
    const course = awkwardFolder();
    const setUp = ["class", "setup", "github-actions", "--katas", "lru-cache", "--out", "."];
    expect(await runCli(course, setUp)).toMatchObject({ code: 0 });
    const tarball = join(course, ".kata-course/kata.tgz");
    // Installs without the lock file, to get the versions that a user's npm would choose today.
    warnings = (await run("npm", [...INSTALL, "--global", "--prefix", prefix, tarball])).stderr;
  }, 240_000);

  test("installs without a warning about scripts", () => {
    expect(warnings).not.toMatch(/scripts/);
  });

  test("has a package.json in which publint finds no fault", async () => {
    expect((await publint({ pkgDir: installed, pack: false, strict: true })).messages).toEqual([]);
  });

  test.for(matrixRows({ always: ["a tarball"], others: hasGit ? ["a git URL"] : [] }))(
    "from %s, it grades an untouched attempt, and says how to go on",
    { timeout: 240_000 },
    async (source) => {
      const isGlobal = source === "a tarball";
      const cwd = folderWith({});
      if (!isGlobal)
        await run("npm", [...INSTALL, "--prefix", cwd, urlOfSmallRepository()], { cwd });
      const [program, ...args] = isGlobal ? [bin] : ["npx", "--no", "--", "kata"];
      await run(program!, [...args, "start", "lru-cache"], { cwd });
      await expect(run(program!, [...args, "grade"], { cwd })).rejects.toMatchObject({
        code: 1,
        stdout: expect.stringMatching(
          isGlobal ? /Score 0\/100[^]*kata / : /Score 0\/100[^]*npx --no -- kata/,
        ),
      });
    },
  );

  test("doctor finds that it can grade", async () => {
    const { code, stdout } = await kata(awkwardFolder(), "doctor");
    expect(code, stdout).toBe(0);
  });

  test("runs each command of the README", async ({ onTestFinished }) => {
    const cwd = awkwardFolder();
    const commands = readmeCommands();
    expect(commands).toEqual(expect.arrayContaining(["open", "grade", "show bloom-filter"]));
    for (const command of commands) {
      const args = command.split(" ");
      if (command === "open") {
        const app = spawn(bin, args, { cwd, env: { PATH, ...NO_BROWSER } });
        onTestFinished(() => void app.kill());
        const address = await printedAddress(app.stdout);
        expect(await (await fetch(address)).text()).toContain("<script");
      } else {
        // Nothing has been solved, so a grade fails.
        const { code, stderr } = await kata(cwd, ...args);
        expect(code, `kata ${command}: ${stderr}`).toBe(args.includes("grade") ? 1 : 0);
      }
    }
  });

  test("starts and grades offline, in a folder with an awkward name", async () => {
    const dir = awkwardFolder();
    expect(await kata(dir, "start", "bloom-filter")).toMatchObject({ code: 0 });
    expect((await kata(dir, "test")).stderr).toContain("unimplemented: BloomFilter");

    const attempt = join(dir, "attempts/bloom-filter/bloom-filter.ts");
    const stub = join(installed, "katas/probabilistic/bloom-filter/stub.ts");
    const reference = readFileSync(
      join(installed, "solutions/probabilistic/bloom-filter/solution.ts"),
      "utf8",
    );
    copyFileSync(stub, join(dir, "attempts/bloom-filter/types.ts"));
    writeFileSync(attempt, reference.replace(/from "[^"]*\/stub\.ts"/, 'from "./types.ts"'));
    const graded = await kata(dir, "grade", "bloom-filter", "--json");
    const report = GradeReport.parse(JSON.parse(graded.stdout));
    expect(report.environment.node).toBe((await run(NODE, ["--version"])).stdout.trim());
    expect(new Set(report.properties.map(({ outcome }) => outcome))).toEqual(new Set(["held"]));
    // On a busy machine, a time budget may be inconclusive.
    const judged = report.budgets.filter(({ outcome }) => outcome !== "inconclusive");
    expect(new Set(judged.map(({ outcome }) => outcome))).toEqual(new Set(["within"]));
    if (judged.length === report.budgets.length)
      expect(report).toMatchObject({ verdict: "passed", score: { points: 100, judged: 100 } });
    expect(await kata(dir, "test")).toMatchObject({ code: 0 });
  });

  test("grades Python", async () => {
    const dir = awkwardFolder();
    await kata(dir, "start", "lru-cache", "--language", "python");
    const { properties } = GradeReport.parse(
      JSON.parse((await kata(dir, "grade", "--json")).stdout),
    );
    expect(properties[0]?.failure?.traceback).toContain("NotImplementedError");
  });

  test("runs a hunt", async () => {
    const dir = awkwardFolder();
    const hunt = () => kata(dir, "practice", "hunt", "lru-cache");
    expect(await hunt()).toMatchObject({ code: 0 });
    expect((await hunt()).stdout).toContain("did not throw after 0 calls");
  });

  test("serves a system, and has the clients of PostgreSQL and Redis", async ({
    onTestFinished,
  }) => {
    const slug = "url-shortener-service";
    const file = join(installed, "solutions/systems", slug, "solution.ts");
    const server = spawn(bin, ["serve", slug, "--file", file, "--json"], {
      cwd: awkwardFolder(),
      env: { PATH, ...offline },
      stdio: ["ignore", "pipe", "inherit"],
    });
    onTestFinished(() => void server.kill());
    const [printed] = await Promise.race([once(server.stdout, "data"), once(server, "close")]);
    expect(`${printed}`).toMatch(/http:\/\/127\.0\.0\.1:\d+/);
    await run(NODE, [join(installed, "dist/graders/serve/real/connect.js")]);
  });

  test("an editor resolves the types of kata/kit and kata/harness next to an attempt", async () => {
    const dir = awkwardFolder();
    await kata(dir, "start", "token-bucket");
    const source =
      'import { hash32, type Clock } from "kata/kit";\nexport const at = (clock: Clock): number => clock.now() + hash32("a", 1);\n';
    writeFileSync(join(dir, "attempts/token-bucket/extra.ts"), source);
    // This type is inferred from a schema, and would be `any` without zod's declarations.
    const inferred = `import type { OwnLimit } from "kata/harness/system";
      export const label: OwnLimit<never, never>["label"] = "text";
      // @ts-expect-error
      export const limit: OwnLimit<never, never>["limit"] = "text";`;
    writeFileSync(join(dir, "attempts/token-bucket/inferred.ts"), inferred);
    const tsc = join(PACKAGE_ROOT, "node_modules/.bin/tsc");
    expect(await run(tsc, ["--project", join(dir, "attempts")])).toMatchObject({ stdout: "" });
  });

  test("computes the same spec hashes as a clone", async () => {
    const indexes = ["catalog", "prebuilt"].map((name) => join(installed, `dist/${name}.json`));
    const list = () => kata(awkwardFolder(), "list", "--json");
    const prebuilt = await list();
    expect(prebuilt.stdout).toContain("specHash");
    // Without the indexes that the clone built, the hashes come from the installed files.
    for (const index of indexes) renameSync(index, `${index}.off`);
    try {
      expect(await list()).toEqual(prebuilt);
    } finally {
      for (const index of indexes) renameSync(`${index}.off`, index);
    }
  });

  test("can use what the build has prepared", async ({ onTestFinished }) => {
    for (const name of ["catalog", "prebuilt"]) {
      const index = join(installed, `dist/${name}.json`);
      const text = readFileSync(index, "utf8");
      onTestFinished(() => writeFileSync(index, text));
      if (name === "catalog") rmSync(index);
      else writeFileSync(index, text.replace(/(?<="specHash": ?")\w+/g, "0123456789ab"));
    }
    const { katas } = JSON.parse((await kata(awkwardFolder(), "list", "--json")).stdout);
    expect(katas).toContainEqual(
      expect.objectContaining({ slug: "lru-cache", specHash: "0123456789ab" }),
    );
  });

  test("reads a pack, with the hash that the first release gave it", async () => {
    const pack = join(PACKAGE_ROOT, "cli/dev/e2e/released/0.1.0/acme");
    const listed = await kata(awkwardFolder(), "--pack", pack, "list");
    expect(listed).toMatchObject({ code: 0, stderr: "" });
    expect(listed.stdout).toContain("acme/high-water-mark");
  });

  test("has no instrumenter, and says how to get one when mutants are asked for", async () => {
    const args = ["author", "verify", "--mutants", "lru-cache"];
    const { stdout, stderr, code } = await kata(awkwardFolder(), ...args);
    expect({ stdout, code }).toEqual({ stdout: "", code: 2 });
    expect(stderr).toContain("npm install --global @stryker-mutator/instrumenter@10.3.0");
  });

  test("its compiled files import only shipped files and installed packages", () => {
    const packages = [...Object.keys(dependencies), INSTRUMENTER];
    const isShipped = (id: string, file: string): boolean => {
      const path = join(file, "..", file.endsWith(".d.ts") ? id.replace(/\.[jt]s$/, ".d.ts") : id);
      // Accepts a .gz file only in dist/app and dist/site, because only those files are unpacked when served.
      return (
        existsSync(path) || (/[/\\]dist[/\\](app|site)[/\\]/.test(path) && existsSync(`${path}.gz`))
      );
    };
    const missing = filesUnder(join(installed, "dist"))
      .filter((file) => /\.m?[jt]sx?(\.gz)?$/.test(file))
      .flatMap((file) =>
        importsOf(file)
          .filter((id) => !(id.startsWith(".") ? isShipped(id, file) : isProvidedBy(packages, id)))
          .map((id) => `${file} imports ${id}`),
      );
    expect(missing).toEqual([]);
  });

  test("has the licenses of bundled packages, including indirect ones", () => {
    const notices = readFileSync(join(installed, "dist/cli/THIRD_PARTY_NOTICES"), "utf8");
    for (const name of ["commander", "@clack/core", "d3-array", "graphql"]) {
      expect(notices).toMatch(new RegExp(`--- ${name} [\\d.]+ ---\\s+(.*\\s+){0,3}Copyright`));
    }
    expect(notices).toContain("--- ajv, inside @modelcontextprotocol/server ---");
    const clients = join(installed, "dist/graders/serve/real/THIRD_PARTY_NOTICES");
    expect(readFileSync(clients, "utf8")).toMatch(/--- ioredis [^]*--- postgres /);
    expect(readFileSync(join(installed, "dist/zod/LICENSE"), "utf8")).toContain("Copyright");
  });

  test("has one rolldown, shared with vite", () => {
    const names = readdirSync(installed, { recursive: true, encoding: "utf8" });
    expect(names.filter((name) => name.endsWith("node_modules/rolldown"))).toHaveLength(1);
  });

  test("takes at most 145 MB on the disk, and the commands above cache at most 15 MB of bytecode", async () => {
    const cachedMb = await sizeMb(join(installed, "node_modules/.cache/kata-bytecode"));
    expect((await sizeMb(installed)) - cachedMb).toBeLessThanOrEqual(145);
    expect(cachedMb).toBeLessThanOrEqual(15);
  });

  test("contains no tests or fixtures", () => {
    const names = readdirSync(installed, { recursive: true, encoding: "utf8" });
    const ours = names.filter((name) => !name.startsWith("node_modules"));
    expect(
      ours.filter((name) => /(?<!examples)\.test\.|fixtures|\be2e\b|protocols.raft/.test(name)),
    ).toEqual([]);
  });

  test.for(matrixRows({ always: ["links"], others: ["npm"] }))(
    "a pack gets its mutants from the instrumenter next to kata, both installed with %s",
    { timeout: 120_000 },
    async (method, { onTestFinished }) => {
      const dir = awkwardFolder();
      const instrumenter = join(installed, "..", INSTRUMENTER);
      onTestFinished(() => rmSync(instrumenter, { recursive: true, force: true }));
      await kata(dir, "pack", "new", "acme", "--author", "Ada");
      if (method === "npm") {
        await run("npm", ["pack", "./acme"], { cwd: dir });
        await run("npm", [...INSTALL, "--prefix", dir, "./kata-pack-acme-0.1.0.tgz"], { cwd: dir });
        await run("npm", [...INSTALL, "--global", "--prefix", prefix, `${INSTRUMENTER}@10.3.0`]);
      } else {
        link(join(dir, "acme"), join(dir, "node_modules/kata-pack-acme"));
        link(join(PACKAGE_ROOT, "node_modules", INSTRUMENTER), instrumenter);
      }
      expect(await kata(dir, "pack", "add", "kata-pack-acme")).toMatchObject({ code: 0 });
      const { stdout } = await kata(dir, "author", "verify", "--mutants", "acme");
      expect(stdout).toMatch(/of \d+ mutants/);
    },
  );
});

function link(target: string, path: string): void {
  mkdirSync(dirname(path), { recursive: true });
  symlinkSync(target, path);
}
