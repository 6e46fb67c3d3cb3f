import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { filesUnder } from "../../../graders/files/files-under.ts";
import { lendProof } from "./lend-proof.ts";
import { EXAMPLE, PackFolder } from "./pack-folder.ts";
import { MAIN, NO_BROWSER, runCli } from "./run-cli.ts";

/** What `kata open` prints first. It would serve until it is stopped. */
async function firstOutput(cwd: string, args: readonly string[]): Promise<string> {
  const server = spawn(process.execPath, [MAIN, ...args], {
    cwd,
    env: { ...process.env, ...NO_BROWSER },
  });
  const [output] = await Promise.race([once(server.stdout, "data"), once(server, "exit")]);
  server.kill();
  return String(output);
}

test("every command in a new pack's README works as it is written", async () => {
  const place = await PackFolder.create("acme");
  for (const folder of [place.pack, place.workspace]) await lendProof(folder);
  place.write(`solutions/${EXAMPLE}/cards.yaml`, "- id: own\n  question: Why?\n  answer: So.\n");
  const blocks = [...place.read("README.md").matchAll(/^```\n([^]*?)\n```$/gm)];
  expect(blocks).toHaveLength(3);
  for (const [at, [, block = ""]] of blocks.entries()) {
    // The first block is for students.
    const cwd = at === 0 ? place.workspace : place.pack;
    for (const line of block.split("\n")) {
      const [program, ...args] = line.replace(/ +#.*/, "").split(" ");
      expect(program).toBe("kata");
      if (args.at(-1) === "open") {
        expect(await firstOutput(cwd, args)).toContain("The app is running");
        continue;
      }
      const { code, stdout, stderr } = await runCli(cwd, args);
      // Exit code 5 says that the machine was too busy to confirm a timing.
      expect([0, 5], `${line}\n${stdout}${stderr}`).toContain(code);
      // The new kata is a draft, and nothing else may be reported as unused.
      for (const [, path] of stderr.matchAll(/^ {2}(\S+)$/gm))
        expect(path).toBe("katas/basics/my-kata/");
    }
  }
  expect((await runCli(place.pack, ["--pack", "../acme-for-students", "pack"])).stdout).toMatch(
    /1 kata, 1 design task,[^]*3\s+cards/,
  );
  const site = filesUnder(join(place.pack, "../site/contents")).map((it) => readFileSync(it));
  expect(site.join()).toContain("/packs/acme/worksheets/systems/pastebin/walk-through.md");
}, 300_000);
