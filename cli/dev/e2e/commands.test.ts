import { expect, test } from "vitest";
import { Candidate } from "./candidate.ts";
import { awkwardFolder, runCli } from "./run-cli.ts";

test.each([{}, { npm_command: "exec" }])("the help fits one screen, with %o", async (env) => {
  const { stdout } = await runCli(awkwardFolder(), ["--help"], env);
  const names = [...stdout.matchAll(/^ {2}([a-z]+) /gm)].map(([, name]) => name);
  expect(names).toHaveLength(23);
  expect(stdout.trimEnd().split("\n").length).toBeLessThanOrEqual(40);
  expect(stdout.slice(stdout.indexOf("Options:"), stdout.indexOf("A slug"))).not.toContain("npx");
});

test.each([
  ["grade lru-cache --outdated", "for one attempt, use kata grade lru-cache"],
  ["grade --all --no-budget", "without a slug it regrades every attempt"],
  ["grade --outdated --only sizing", "cannot be used with"],
  ["debug whisper --trace --test one", "cannot be used with"],
  ["mock --format coding --role pair", "--role is only for a design interview"],
  ["verify lru-cache", "unknown command 'verify'"],
  ["practice", "drill [slug]"],
  ["author verfy", "Did you mean verify?"],
])("kata %s is refused with advice", async (line, advice) => {
  const { code, stderr } = await runCli(awkwardFolder(), line.split(" "));
  expect([code, stderr]).toEqual([2, expect.stringContaining(advice)]);
});

test("the shell completes the katas, systems, lessons and sections that the app opens", async () => {
  const words = await new Candidate().kata("completion", "words", "--", "open", "");
  expect(words.split("\n")).toEqual(
    expect.arrayContaining(["lru-cache", "twitter", "caching", "cards"]),
  );
});
