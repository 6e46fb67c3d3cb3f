import { readFileSync } from "node:fs";
import { describe, expect } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { matrixRows, RUNS_ALL_ROWS } from "../../../graders/fixtures/matrix.ts";
import { loadKata } from "../../../graders/katas/catalog/catalog.ts";
import type { GradeReport } from "../../../graders/model/grade-report.ts";
import { compareGrades } from "../site/compare-grades.ts";
import { IN_BROWSER, test } from "./chromium.ts";
import { copyOfSite, visitSite, withoutOfflineCopy } from "./exported-site.ts";
import { SOUND, soundButInAdd } from "./tally-folder.ts";

/** A quick kata of each kind. `npm run bench -- site-verdicts` compares all of them. */
const ONE_OF_EACH_KIND = matrixRows({
  always: ["base62-codec", "jwt-verifier", "cache-aside"],
  others: [
    "cursor-pagination",
    "geo-blocking",
    "availability-math",
    "presence-tracker",
    "byzantine-agreement",
    "url-shortener-service",
  ],
});

describe("grading in a tab", IN_BROWSER, () => {
  test("each kind of kata gets the CLI's results, and levels open", async ({ ownPage }) => {
    const { tab } = await visitSite(ownPage, withoutOfflineCopy(await copyOfSite("built-in")));
    const katas = ONE_OF_EACH_KIND.map((slug) => loadKata({ root: PACKAGE_ROOT }, slug));
    expect(new Set(katas.map(({ manifest }) => manifest.kind)).size).toBe(
      RUNS_ALL_ROWS ? 9 : katas.length,
    );
    for (const kata of katas) {
      const found = await compareGrades(tab, kata);
      expect([kata.slug, ...found.flatMap(({ differences }) => differences)]).toEqual([kata.slug]);
      expect(found.map(({ verdict }) => verdict)).toEqual(["passed", "failed", "failed"]);
    }

    const slug = "staged-kv-store";
    await tab.call("katas.start", { slug, again: false });
    expect(await tab.call("katas.grade", { slug })).toMatchObject({ levels: { judged: 1, of: 5 } });
    const { reference } = loadKata({ root: PACKAGE_ROOT }, slug);
    const report = await tab.grade(slug, readFileSync(reference.file, "utf8"));
    expect(report).toMatchObject({ levels: { judged: 5 }, freshSeed: expect.any(Number) });
  });

  test("bad code is refused or stopped, and reaches nothing", async ({ ownPage }) => {
    const site = withoutOfflineCopy(await copyOfSite("toys"));
    const { tab, host } = await visitSite(ownPage, site);
    const failureOf = ({ properties }: GradeReport) => properties.find((it) => it.failure)?.failure;

    expect(await tab.grade("tally", soundButInAdd("Date.now();"))).toMatchObject({
      reason: "static-denied",
      denials: [{ what: "Date.now()" }],
    });
    expect(await tab.grade("tally", `const a: string = 1;\n${SOUND}`)).toMatchObject({
      reason: "does-not-compile",
      typeProblems: [{ line: 1, column: 7, code: "TS2322" }],
    });

    await tab.write(
      "attempts/tally/fail.ts",
      "\nexport const fail = (): void => {\n  throw new Error();\n};",
    );
    const printing = 'console.log({ id: Buffer.from([251, 255]).toString("base64url") }); fail();';
    const thrown = await tab.grade(
      "tally",
      `import { fail } from "./fail";\n${soundButInAdd(printing)}`,
    );
    expect(failureOf(thrown)).toMatchObject({
      printed: "{ id: '-_8' }\n",
      stack: expect.stringContaining("/attempts/tally/fail.ts:3:"),
    });

    const looped = await tab.grade("hanging", soundButInAdd("while (word.length >= 0);"));
    expect(looped.reason).toBe("timed-out");
    expect(failureOf(looped)?.what).toMatch(/^add\(.*\), which did not return in time/);
    const chain = "for (;;) await null;";
    expect((await tab.grade("hanging", `${SOUND}\n${chain}`)).reason).toBe("timed-out");
    expect((await tab.grade("tally", SOUND)).verdict).toBe("passed");

    // Code that got past the static check would run in this worker.
    await tab.call("katas.warmUp");
    await expect
      .poll(() => ownPage.workers().some((it) => it.url().startsWith("blob:")))
      .toBe(true);
    const sandbox = ownPage.workers().findLast((it) => it.url().startsWith("blob:"))!;
    const url = JSON.stringify(`${host.url}from-the-sandbox`);
    const reached = await sandbox.evaluate(`Promise.allSettled([
      (async () => indexedDB.open("kata"))(),
      (async () => caches.keys())(),
      (async () => navigator.storage.getDirectory())(),
      fetch(${url}, { mode: "no-cors" }),
      (async () => importScripts(${url}))(),
    ]).then((all) => [origin, ...all.map(({ status }) => status)])`);
    expect(reached).toEqual(["null", ...Array.from({ length: 5 }, () => "rejected")]);
    expect(host.requests.join()).not.toContain("from-the-sandbox");
  });
});
