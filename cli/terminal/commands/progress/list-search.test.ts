import { expect, test } from "vitest";
import { awkwardFolder } from "../../../../cli/dev/e2e/run-cli.ts";
import { createContext } from "../../../context.ts";
import { runCommandLine } from "../../../run-command-line.ts";

async function kata(...argv: string[]) {
  let text = "";
  const output = { write: (more: string) => (text += more) };
  const ctx = { ...createContext(process), cwd: awkwardFolder(), isTty: false, color: false };
  const code = await runCommandLine({ ...ctx, stdout: output, stderr: output }, argv);
  return { code, text };
}

async function list(...argv: string[]) {
  const { code, text } = await kata("list", ...argv, "--json");
  const { katas, hits } = JSON.parse(text) as {
    katas: { slug: string }[];
    hits: { command: string }[];
  };
  return { code, slugs: katas.map(({ slug }) => slug), commands: hits.map((it) => it.command) };
}

test("a word finds the katas that it found in 0.6.0 and 0.7.0, and no match is no error", async () => {
  expect(await list("BLOOM")).toMatchObject({
    code: 0,
    slugs: ["bloom-filter", "counting-bloom-filter"],
  });
  expect(await list("zzzq")).toMatchObject({ code: 0, slugs: [] });
});

test("several words find a kata and a lesson, whose command opens that section", async () => {
  const { slugs, commands } = await list("consistent", "hashing");
  expect(slugs).toEqual(["consistent-hashing"]);
  const { text } = await kata(...commands[0]!.split(" ").slice(1));
  expect(text).toMatch(/^Consistent hashing\n/);
});

test("an option narrows the hits to the katas that it allows", async () => {
  const { commands } = await list("Ticketmaster", "--chapter", "systems");
  expect(commands).toEqual(["kata start ticket-service"]);
});

test("a product that kata lacks gets problems that are marked as similar", async () => {
  expect((await kata("list", "Strava")).text).toMatch(
    /^Nothing matches “Strava”[^]*kata worksheet uber +Uber\s+Similar to Strava, but not the same/,
  );
});

test.each(["show", "start", "worksheet"])(
  "kata %s offers a hit, and opens none",
  async (command) => {
    const { code, text } = await kata(command, "Instagram");
    expect(code).toBe(2);
    expect(text).toMatch(/^There is no [^]*kata worksheet photo-sharing/);
  },
);
