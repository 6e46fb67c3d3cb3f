import { readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { beforeAll, describe, expect } from "vitest";
import { matrixRows } from "../../../graders/fixtures/matrix.ts";
import { traceHtml } from "../../ui/trace/trace-html.tsx";
import { IN_BROWSER, test } from "./chromium.ts";
import { awkwardFolder, runCli } from "./run-cli.ts";
import { seriousFaults } from "./serious-faults.ts";
import { SOUND, TOYS, TallyFolder, soundButInAdd } from "./tally-folder.ts";

const LARGEST_BYTES = 500_000;
const HOSTILE = soundButInAdd(`    console.log("<script>window.hit = 1</script>");
    if (word === "b") throw new TypeError("</dd><img src=x onerror='window.hit = 1'>");`);
const WRONG = SOUND.replace("this.count(word) + 1", "this.count(word) * 2 + 1");

let folder: TallyFolder;
/** Pages by name. */
const pages = new Map<string, string>();

/** Grades an attempt at `tally` and keeps the page. */
async function gradePage(name: string, source: string): Promise<void> {
  folder.attempt(source);
  await folder.kata(["grade", "tally", "--html", `${name}.html`]);
  pages.set(name, join(folder.dir, `${name}.html`));
}

beforeAll(async () => {
  folder = new TallyFolder();
  await folder.kata(["start", "tally"]);
  await gradePage("wrong", WRONG);
  await gradePage("hostile", HOSTILE);
  await gradePage("does-not-compile", soundButInAdd("    const n: number = word;"));
  await gradePage("denied", `import "node:fs";\n${SOUND}`);
  await gradePage("sound", SOUND);
  const apart = "emit-apart.ts";
  await folder.kata(["author", "mistake", "whisper", "emit-apart", "--out", apart]);
  const words = ["grade", "whisper", "--no-budget", "--file", apart, "--html", "cluster.html"];
  await folder.kata(words);
  pages.set("cluster", join(folder.dir, "cluster.html"));
  const cwd = awkwardFolder();
  const system = ["url-shortener-service", "--file", "x.ts", "--only", "viral", "--html", "x.html"];
  await runCli(cwd, ["author", "mistake", "url-shortener-service", "stampede", "--out", "x.ts"]);
  await runCli(cwd, ["grade", ...system]);
  pages.set("system", join(cwd, "x.html"));
  await folder.kata(["history", "--html", "history.html"]);
  pages.set("history", join(folder.dir, "history.html"));
  await folder.kata(["group", "share", "--as", "ada", "--to", "group"]);
  const share = readFileSync(join(folder.dir, "group/ada.kata.json"), "utf8");
  const forged = share.replace('"as": "ada"', `"as": "<img src=x onerror=alert(1)>"`);
  writeFileSync(
    join(folder.dir, "group/eve.kata.json"),
    forged.replace('"points": 100', '"points": 40'),
  );
  await folder.kata(["group", "compare", "group", "--html", "board.html"]);
  pages.set("board", join(folder.dir, "board.html"));
  await folder.kata(["plan", "--start", "today"]);
  await folder.kata(["worksheet", "twitter"]);
  await folder.kata(["status", "--html", "status.html"]);
  pages.set("status", join(folder.dir, "status.html"));
  await folder.kata(["worksheet", "grade", "twitter", "--html", "sheet.html"]);
  pages.set("sheet", join(folder.dir, "sheet.html"));
  const empty = new TallyFolder();
  await empty.kata(["history", "--html", "nothing.html"]);
  pages.set("nothing", join(empty.dir, "nothing.html"));
});

const NAMES = [
  "wrong",
  "hostile",
  "does-not-compile",
  "denied",
  "sound",
  "cluster",
  "system",
  "history",
  "nothing",
  "board",
  "status",
];

test("the status page has plan, streak, scores and worksheets", () => {
  expect(readFileSync(pages.get("status")!, "utf8")).toMatch(
    /Day 1 of 35[^]*1 day in a row[^]*Twitter.*does not pass yet[^]*tally.*solved.*100/,
  );
});

function html(name: string): string {
  return readFileSync(pages.get(name) ?? "", "utf8");
}

test.each(NAMES)("the page %s is closed and small", (name) => {
  expect(statSync(pages.get(name) ?? "").size).toBeLessThan(LARGEST_BYTES);
  expect(html(name)).toMatch(/default-src 'none'; style-src 'unsafe-inline'(; img-src data:)?">/);
  const outside = html(name).replaceAll('xmlns="http://www.w3.org/2000/svg"', "");
  expect(outside).not.toMatch(/<script|<link|<img|<[^>]* (src|href)=|url\((?!#)|@import/);
});

test("a page of a failure has its steps, values, rule, points and replay", () => {
  const stdout = html("wrong");
  expect(stdout).toContain(">failed: your code breaks a rule<");
  expect(stdout).toContain('<dt>Expected</dt><dd data-tone="good">[2,2]</dd>');
  expect(stdout).toContain('<dt>Got</dt><dd data-tone="bad">[3,3]</dd>');
  expect(stdout).toContain(">&quot;a&quot; -&gt; [1,1]</li>");
  expect(stdout).toMatch(/Rule 1\. Counts\./);
  expect(stdout).toMatch(/kata grade tally --replay [\w-]+/);
  expect(stdout).toMatch(/<\/th><td><span[^>]*>passed</);
  expect(stdout).not.toContain("words-are-apart");
  expect(stdout).not.toContain("<h2>Speed and memory</h2>");
});

test("a page of a pass has budgets with limit, protections and environment", () => {
  const text = html("sound");
  expect(text).toMatch(/<p class="score">100<small> of 100/);
  expect(text).toMatch(/aria-label="Time, counts and memory against the reference"/);
  expect(text).toMatch(/Time: [^<]*: \d+\.\d\dx, limit 5\.00x\./);
  expect(text).toContain("a separate process with an empty environment</th><td>active</td>");
  expect(text).toContain(`<dt>node</dt><dd>${process.version}</dd>`);
});

test("a page of what was not run says why", () => {
  expect(html("does-not-compile")).toMatch(/<h2>Type errors<\/h2>[\s\S]*tally\.ts:\d+:\d+/);
  expect(html("denied")).toMatch(/<h2>Not allowed<\/h2>[\s\S]*tally\.ts:1:8/);
});

test("a page of a cluster has the diagram", () => {
  expect(html("cluster")).toContain('class="story"');
});

test("a page of a system draws the hot part red, and marks the events in its charts", () => {
  expect(html("system")).toMatch(
    /class="box store hot"[^]*?>Table<[^]*?shard \d+ at \d+%, overloaded/,
  );
  expect(html("system").match(/class="level hot"/g)).toHaveLength(1);
  expect(html("system")).toMatch(
    /latency over time[^]*class="marker"[^]*<li>the link goes viral, at 1 s/,
  );
});

test("the history page has every grade and its plots", () => {
  const text = html("history");
  expect(text).toMatch(/aria-label="tally: points of full grades over time"/);
  expect(text).toMatch(/aria-label="tally: time against our solution(?:'|&#x27;)s, over time"/);
  expect(text).toMatch(/Minutes from start to solved.*<progress/);
  expect(text.match(/<td>\d{4}-\d\d-\d\d \d\d:\d\d<\/td>/g)).toHaveLength(6);
});

test("the board has every member, and what a forged file claims in words of its own", () => {
  expect(html("board")).toContain("ada");
  expect(html("board")).toMatch(/&lt;img src=x onerror/);
});

test("a page of ours is written again, another file is kept", async () => {
  const own = await runCli(folder.dir, ["history", "--html", "history.html"], { KATA_ROOT: TOYS });
  expect(own.code).toBe(0);
  const other = await folder.kata(["history", "--html", "attempts/tally/tally.ts"]);
  expect(other).toMatchObject({ code: 2, stdout: "" });
  expect(readFileSync(join(folder.dir, "attempts/tally/tally.ts"), "utf8")).toBe(SOUND);
});

describe("in a browser", IN_BROWSER, () => {
  const urlOf = (name: string): string => pathToFileURL(pages.get(name) ?? "").href;

  test.beforeEach(async ({ page }) => {
    await page.setViewportSize({ width: 800, height: 600 });
    await page.emulateMedia({ media: "screen", colorScheme: "light" });
  });

  // One page of each layout. tokens.test.ts checks the contrast of both color schemes.
  test.for(
    matrixRows<[string, "light" | "dark"]>({
      always: [
        ["hostile", "light"],
        ["does-not-compile", "dark"],
        ["sound", "dark"],
        ["cluster", "light"],
        ["system", "dark"],
        ["history", "light"],
        ["board", "dark"],
        ["status", "light"],
        ["sheet", "dark"],
      ],
      others: [
        ["wrong", "dark"],
        ["denied", "light"],
        ["nothing", "dark"],
      ],
    }),
  )(
    "%s is accessible in %s, fetches and runs nothing, and fits a narrow window",
    async ([name, colorScheme], { page }) => {
      await page.emulateMedia({ colorScheme });
      await page.goto(urlOf(name));
      expect(await seriousFaults(page)).toEqual([]);
      expect(await page.evaluate("performance.getEntriesByType('resource').length")).toBe(0);
      expect(await page.evaluate("window.hit ?? 'safe'")).toBe("safe");
      await page.setViewportSize({ width: 420, height: 800 });
      expect(
        await page.evaluate(
          "document.documentElement.scrollWidth - document.documentElement.clientWidth",
        ),
      ).toBe(0);
    },
  );

  test("on paper it is dark on white, and what was folded is there", async ({ page }) => {
    await page.emulateMedia({ media: "print", colorScheme: "dark" });
    await page.goto(urlOf("cluster"));
    const looks =
      "[getComputedStyle(document.body).backgroundColor, getComputedStyle(document.body).color]";
    expect(await page.evaluate(looks)).toEqual(["rgb(255, 255, 255)", "rgb(0, 0, 0)"]);
    const folded = await page.locator("details pre").first().boundingBox();
    expect(folded?.height).toBeGreaterThan(20);
  });

  test("the trace page steps through storage, and filters by key", async ({ page }) => {
    const rows = [
      { name: "hint", value: "v1", key: "x" },
      { name: "other", value: "v2", key: "y" },
      { name: "hint", key: "x" },
    ].map(({ key, ...stored }, at) => {
      return { at, lane: "n0", kind: "write" as const, text: "writes", stored, keys: [key] };
    });
    const file = join(folder.dir, "trace.html");
    const trace = { setting: "1 node", faults: [], lanes: ["n0"], rows, hidden: 0 };
    writeFileSync(file, traceHtml("trace", trace));
    await page.goto(pathToFileURL(file).href);
    const storage = () =>
      page
        .locator(".storage li")
        .evaluateAll((items: { textContent: string; className: string }[]) =>
          items.map((it) => [it.textContent, it.className]),
        );
    const next = page.getByRole("button", { name: "Next" });
    await next.click();
    expect(await storage()).toEqual([
      ["hint = v1", ""],
      ["other = v2", "changed"],
    ]);
    await page.getByRole("combobox", { name: "Key" }).selectOption("x");
    await next.click();
    expect(await storage()).toEqual([["hint = v1", "changed deleted"]]);
    expect(await seriousFaults(page)).toEqual([]);
    await page.keyboard.press("ArrowLeft");
    expect(await storage()).toEqual([["hint = v1", "changed"]]);
  });
});
