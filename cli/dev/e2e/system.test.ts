import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { loadKata } from "../../../graders/katas/catalog/catalog.ts";
import { Candidate } from "./candidate.ts";

const SLUG = "url-shortener-service";
const DIR = `attempts/${SLUG}`;
const FILE = `${DIR}/${SLUG}.ts`;
const { paths } = loadKata({ root: PACKAGE_ROOT }, SLUG);

/** An attempt that is correct on a single server only: it keeps its links in a module variable of a second file. */
const IN_MEMORY = `import { links } from "./links.ts";
export function createService() {
  return {
    async create({ requestId, url, alias }: { requestId: string; url: string; alias?: string }) {
      const code = alias ?? requestId;
      if (links.has(code)) return null;
      links.set(code, url);
      return code;
    },
    resolve: async ({ code }: { code: string }) => links.get(code) ?? null,
    remove: async ({ code }: { code: string }) => void (links.has(code) && links.set(code, null)),
  };
}
`;

test("instances share no module variable, not even one of an imported file", async () => {
  const user = new Candidate();
  expect(await user.kata("start", SLUG)).toContain("level 1 of 4");
  user.write(FILE, IN_MEMORY);
  user.write(`${DIR}/links.ts`, "export const links = new Map<string, string | null>();\n");
  const text = await user.kata("grade", SLUG);
  expect(text).toMatch(
    /^✓ You have passed level 1\.\n\nLevel 2 is open: Servers crash\. "Now there/,
  );
  expect(text).toMatch(/Level 1 stays passed\. Read the rules of level 2:\s+kata\s+show/);
  expect(text).toMatch(/"sale" for both r1 and r2\s+Scenario +alias, alias on i2/);
  expect(user.read(`${DIR}/README.md`)).toMatch(/Servers crash\n\n"Now there are several servers/);
  expect(user.read(`${DIR}/README.md`)).not.toContain("ten-times-reads");
});

test("a bug is reported with its request and its line in the source", async () => {
  const user = new Candidate();
  user.write("x.ts", IN_MEMORY.replace("links.get(code) ?? null", "links.get(code)!.trim()"));
  user.write("links.ts", "export const links = new Map<string, string | null>();\n");
  user.write(
    "y.ts",
    `import { createService as basic } from "./x.ts";
export const createService = () => ({ ...basic(), clicks: async () => 0 });\n`,
  );
  const report = await user.json("grade", SLUG, "--file", "y.ts", "--only", "shortens");
  expect(report["properties"]).toContainEqual(
    expect.objectContaining({
      failure: expect.objectContaining({
        what: 'resolve({code: "sale"})',
        stack: expect.stringMatching(/^TypeError.*\n.*x\.ts:10:\d+/),
      }),
    }),
  );
});

test("a failed act says where the load went and what the design can take; its token replays it", async () => {
  const user = new Candidate();
  await user.kata("author", "mistake", SLUG, "stampede", "--out", "x.ts");
  const text = await user.kata("grade", SLUG, "--file", "x.ts", "--only", "viral");
  expect(text).toMatch(/✗ hottest node: \d+% on average \(shard \d+\), limit 100%/);
  expect(text).toMatch(
    /Caused by +\d+% of shard \d+: db\.get link:\* from resolve, mostly link:\w+/,
  );
  expect(text).toMatch(
    /At p99 +(resolve|remove)[^]*of them in\s+line[^]*Holds at +\d+ visits to the link/,
  );
  const [, token = ""] = /--replay (\S+)/.exec(text) ?? [];
  const block = (report: string) => /✗ viral[^]*Replay/.exec(report)?.[0];
  expect(block(await user.kata("grade", SLUG, "--file", "x.ts", "--replay", token))).toBe(
    block(text),
  );
});

test("a solved system has a cost, which review and a group compare", async () => {
  const user = new Candidate();
  await user.kata("start", SLUG, "--all-levels");
  user.write(`${DIR}/stub.ts`, readFileSync(paths.stub, "utf8"));
  user.write(FILE, readFileSync(paths.reference, "utf8").replace(/"[^"]*stub\.ts"/, '"./stub.ts"'));
  const text = await user.kata("grade", SLUG);
  const [, cost] = /Your design costs (\$[\d.]+) on average\. Ours cost \1 to /.exec(text) ?? [];
  expect(cost).toBeDefined();
  expect(text).toMatch(/✓ viral +\d+% \(busiest instance\) +\$[^]*Solved, 100\/100/);
  // The attempt is the reference solution, so its bill must equal the reference's bill in kata.json.
  expect(text).toMatch(/Monthly bill +(\$[\d,]+) +\1\n[^]*Not measured/);
  // The reference has no bottleneck that more machines cannot remove, so the report names none.
  expect(text).not.toContain("What gives way first");
  expect(text).toContain(`kata grade ${SLUG} --html report.html`);
  expect(await user.kata("review", SLUG)).toMatch(
    new RegExp(`yours +\\d+ +\\${cost}\nreference +\\d+ +\\${cost}`),
  );

  await user.kata("group", "share", "--as", "ada", "--to", "group");
  const dearer = user
    .read("group/ada.kata.json")
    .replace('"ada"', '"abe"')
    .replace(/"cost": [\d.]+/, '"cost": 9')
    .replace(/(?<="attemptHash": ")\w+/, "0123456789ab");
  user.write("group/abe.kata.json", dearer);
  expect(await user.kata("group", "compare", "group")).toMatch(
    /cost[^]*1 +ada[^]*2 +abe +solved 100 +\$9/,
  );
});
