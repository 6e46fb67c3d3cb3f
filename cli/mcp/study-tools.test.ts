import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { shortenerSheet } from "../../graders/fixtures/round-sheets.ts";
import { Assistant } from "../dev/e2e/assistant.ts";
import { runCli } from "../dev/e2e/run-cli.ts";

test("schemas and descriptions stay within what common clients accept", async () => {
  const { client } = await Assistant.inProcess();
  const { tools } = await client.listTools();
  expect(tools.filter((it) => it.annotations?.readOnlyHint).map(({ name }) => name)).toEqual([
    "read_design",
    "read_kata",
    "next_in_plan",
    "read_block",
  ]);
  expect(client.getInstructions()?.length).toBeLessThan(2048);
  for (const { name, description, inputSchema, outputSchema } of tools) {
    // Clients add a prefix, and allow 64 characters in all.
    expect(name).toMatch(/^[a-z_]{1,30}$/);
    expect(inputSchema).toMatchObject({ type: "object", properties: {} });
    expect(outputSchema).toBeUndefined();
    expect(description?.length).toBeLessThan(1024);
    expect(JSON.stringify(inputSchema)).not.toMatch(
      /\$ref|\$schema|anyOf|oneOf|allOf|prefixItems|propertyNames|exclusiveM|"(const|format|if)":|"type":\[|"enum":\[\d|\d{10}/,
    );
  }
});

test("each prompt works without arguments, and completes them", async () => {
  const { client } = await Assistant.inProcess();
  const { prompts } = await client.listPrompts();
  const texts = await Promise.all(
    prompts.map(async ({ name }) => JSON.stringify(await client.getPrompt({ name }))),
  );
  expect(texts[0]).toContain("Begin with start_round");
  expect(texts.map((it) => /Your role: (\w+)/.exec(it)?.[1])).toEqual([
    undefined,
    "reviewer",
    "tutor",
  ]);
  const staff = await client.getPrompt({
    name: "interview_me",
    arguments: { level: "staff", system: "" },
  });
  expect(JSON.stringify(staff)).toContain("a problem that kata chooses, as a staff candidate");
  const { completion } = await client.complete({
    ref: { type: "ref/prompt", name: "interview_me" },
    argument: { name: "system", value: "tw" },
  });
  expect(completion.values).toEqual(["twitter"]);
});

test("reading shows no hint or later level, and writes nothing", async () => {
  const assistant = await Assistant.inProcess();
  expect(await assistant.call("read_kata", { kata: "lru-cache" })).toContain(
    "kata start lru-cache",
  );
  await assistant.call("read_kata", { kata: "merkle-tree" });
  expect(assistant.heard).not.toMatch(/two questions|verifyInclusion|MerkleMap/);
  expect(await assistant.call("next_in_plan")).toContain("Choose a plan");
  await expect(assistant.call("read_kata", { kata: "lru-cahce" })).rejects.toThrow("lru-cache");
  expect(assistant.files()).toEqual({});
});

test("the tutor finds the kata in progress, and its hints count in the terminal", async () => {
  const assistant = await Assistant.inProcess();
  await runCli(assistant.cwd, ["start", "lru-cache"]);
  expect(await assistant.call("read_kata")).toContain("// attempts/lru-cache/lru-cache.ts");
  expect(await assistant.call("take_hint", { kata: "lru-cache" })).toMatch(
    /^1 of 3.*\n.*two questions/,
  );
  expect((await runCli(assistant.cwd, ["hint"])).stdout).toContain("2 of 3");
});

test("a review gets the terminal's grade, and no answer sheet", async () => {
  const assistant = await Assistant.inProcess();
  const { cwd } = assistant;
  mkdirSync(join(cwd, "worksheets"));
  writeFileSync(
    join(cwd, "worksheets/url-shortener.md"),
    shortenerSheet({ copies: "1", hasEstimates: false }),
  );
  await runCli(cwd, ["worksheet", "twitter", "--for", "answers"]);
  const design = await assistant.call("read_design");
  expect(design).toMatch(/reviewer[^]*Web->>MySQL: write links/);
  expect(design).toContain("may be 10 minutes late");
  expect(design).not.toContain("{{");
  const { stdout } = await runCli(cwd, ["worksheet", "grade", "url-shortener", "--all"], {
    COLUMNS: "100",
  });
  const grade = await assistant.call("compute");
  expect(grade).toContain("no second replica");
  expect(grade).toMatch(/Next step\n.*A machine dies/);
  expect(grade).not.toMatch(/\d of 100|\/60/);
  expect(await assistant.call("compute", { whatIf: { lostMachines: ["MySQL"] } })).toContain(
    "MySQL is down. That prevents a pass.",
  );
  expect(await assistant.call("compute", { whatIf: { trafficTimes: 20 } })).toContain(
    "Web is overloaded. That does not affect your grade.",
  );
  for (const line of grade.split("\n")) expect(stdout).toContain(line);
  await expect(assistant.call("read_design", { worksheet: "twitter.answers" })).rejects.toThrow(
    "one of: url-shortener.",
  );
});

test("a hint that cannot be recorded is given, with a warning for the user", async () => {
  const assistant = await Assistant.inProcess();
  writeFileSync(join(assistant.cwd, ".kata"), "");
  expect(await assistant.call("take_hint", { kata: "lru-cache" })).toMatch(
    /^1 of 3.*\n.*two questions[^]*Tell the user:\n.*not recorded/,
  );
});
