import { renderBlank } from "../../../graders/worksheets/render-markdown.ts";
import { describe, expect, test } from "vitest";
import { gradeWorksheet, reviewWorksheet } from "../../../graders/worksheets/index.ts";
import {
  countRepair,
  createVariant,
  parseWorksheet,
  type Ruling,
} from "../../../graders/designs/index.ts";
import { SHORTENER, shortenerSheet } from "../../../graders/fixtures/round-sheets.ts";
import { sizedShortener } from "../../../graders/fixtures/sized-shortener.ts";
import { reportPage } from "./report-page.tsx";
import { worksheetText } from "./worksheet-text.ts";

const SCORE = /\d of 100|\d\/(?:100|60|20|10)\b|\d points|% of its points/;
const sized = (machines: number) => sizedShortener(machines).replace("| 6 TB", "| 6 GB");

const wordsOf = (page: string) =>
  /<main[^]*<\/main>/.exec(page)![0].replace(/<select.*?<\/select>|<[^>]*>/g, "");

function reportsOf(text: string, isFinishedRound = false, rulings: Ruling[] = []) {
  const sheet = parseWorksheet(text);
  const options = { threshold: 60, rulings };
  const report = gradeWorksheet(SHORTENER, sheet, options);
  const extras = {
    review: reviewWorksheet(SHORTENER, sheet, report),
    isFinishedRound,
  };
  return {
    terminal: worksheetText(report, "sheet.md", { columns: 100, color: false }, extras),
    brief: worksheetText(
      report,
      "sheet.md",
      { columns: 80, color: false },
      { ...extras, isBrief: true },
    ),
    page: wordsOf(reportPage(report, sheet, {}, extras)),
  };
}

describe.for(["terminal", "page"] as const)("the %s", (frontEnd) => {
  test("has a list instead of a score, and ticks only on challenges, while the sheet does not pass", () => {
    const text = reportsOf(sized(2))[frontEnd];
    expect(text).toMatch(
      frontEnd === "terminal"
        ? /Next step\n.*piling up \(line \d+\): Web is at 132%/
        : /Next step✗line \d+ Links and visitors keep piling up: Web is at 132%/,
    );
    expect(text).not.toMatch(SCORE);
    expect(text.replace(/Tests(?!:)[^]*/, "")).not.toContain("✓");
  });

  test("states a failure once", () => {
    expect(reportsOf(sized(2))[frontEnd].match(/Web is at 132%/g)).toHaveLength(1);
  });

  test("shows the reason for a dispute, and does not make that finding the next step", () => {
    const claim = {
      id: "design.peak",
      ruling: "accept",
      by: "Ada",
      at: "2026-01-01",
      text: "sequenceDiagram",
      reason: "It autoscales",
    } as const;
    const text = reportsOf(sized(2), false, [claim])[frontEnd];
    expect(text).toContain("It autoscales");
    expect(text).toContain("Web is at 132%");
    expect(text).toMatch(/Next step\W*You have disputed/);
  });

  test("lists losses that add up, and kata's help, once the sheet passes", () => {
    const text = reportsOf(countRepair(sized(3)))[frontEnd];
    const score = Number(/passes: ([\d.]+) of 100/.exec(text)![1]);
    const losses = [...text.matchAll(/−([\d.]+)/g)].map(([, it]) => Number(it));
    expect(losses.length).toBeGreaterThan(1);
    expect(losses.reduce((a, b) => a + b, score)).toBeCloseTo(100, 6);
    expect(text).toContain("kata showed you 1 fix.");
  });

  test("keeps the score of a finished round", () => {
    expect(reportsOf(sized(2), true)[frontEnd]).toMatch(/does not pass: [\d.]+ of 100/);
  });
});

test("a brief report fits on a screen, with the failure and the line that fixes it", () => {
  const { brief } = reportsOf(sized(2).replace(/^estimates: .*/m, "skipped: estimates"));
  expect(brief.split("\n").length).toBeLessThanOrEqual(40);
  expect(brief).toMatch(/Web is at 132%[^]*\| Web \| service \| 5 \|[^]*failed \[manyLinks\]/);
});

test("a brief report on a pass keeps the gaps and losses, and leaves the steps to --all", () => {
  const { brief, terminal } = reportsOf(sized(3));
  const step = /^ +1\. \w+ calls/m;
  expect(terminal).toMatch(step);
  expect(brief).not.toMatch(step);
  expect(brief).toMatch(/Not checked[^]*\[manyLinks\][^]*−\d[^]*--all/);
});

test("a dispute in the sheet is shown, and moves the next step on", () => {
  const { brief } = reportsOf(`${sized(2)}\ndispute manyLinks: It autoscales\n`);
  expect(brief).toMatch(/Next step\W*You have disputed[^]*failed \[manyLinks\]\n.*It autoscales/);
});

test("the last line is a count that names what differs", () => {
  const { brief } = reportsOf(sizedShortener(9, shortenerSheet()));
  expect(brief.trimEnd().split("\n").at(-1)).toMatch(/\(viralRps=1K\/s\)$/);
});

test("the count names an assumption that the author has changed in the table", () => {
  const text = sized(9).replace(/^(\| `retention` \|[^|]*\|)[^|]*/m, "$1 4y ");
  expect(reportsOf(text).brief).toMatch(/your own retention\)\n$/);
});

describe("the next step", () => {
  const blank = renderBlank(createVariant(SHORTENER));
  const withSteps = (...steps: string[]) =>
    blank
      .replace("| | | | | | |", "| API | service | | | | |\n| DB | sql | | | | |")
      .replace("sequenceDiagram\n", `sequenceDiagram\n${steps.join("\n")}\n`);
  const titlesOf = (text: string) => text.match(/^\w.*(?=\n {2})/gm);

  test.for([
    ["untouched", blank, ["Next step"], "Estimate the load"],
    [
      "in English",
      withSteps("Client->>API: shorten it", "API->>DB: do the usual thing"),
      [
        "Unclear lines (grade in a terminal to pick a reading, or copy it into the worksheet)",
        "Next step",
      ],
      "Say what the line above means",
    ],
    [
      "in prose",
      withSteps("The API saves the link."),
      ["Errors in reading the worksheet", "Next step"],
      "Correct the lines",
    ],
  ] as const)("is all that a sheet is told that is %s", ([, sheet, titles, step]) => {
    const { terminal } = reportsOf(sheet);
    expect(titlesOf(terminal)).toEqual(titles);
    expect(terminal).toContain(`Next step\n  ! ${step}`);
    expect(terminal).not.toMatch(/\d of \d+ (?!challenges)|of 100|Draw the request|--reveal/);
  });

  test("of a half-filled sheet stands apart from the later ones", () => {
    const { terminal } = reportsOf(withSteps("Client->>API: shorten", "API->>DB: write links"));
    expect(terminal).toMatch(
      /Next step\n {2}! line \d+: Draw the request “Follow a link”.\n\nAfter that/,
    );
    expect(terminal).not.toMatch(
      /\d of \d+ (?!challenges)|of 100|Open questions|No table was read/,
    );
  });
});

test.for([2, 3])("the page of a sheet with %i machines has words in place of IDs", (machines) => {
  const { page } = reportsOf(sized(machines));
  expect(page).toContain("New links per second:");
  expect(page).toContain("Follow a link:");
  expect(page).not.toMatch(/`|\b(?:api|dataModel|design|estimates)\.[a-z]/);
  const ids = Object.keys(SHORTENER.estimates).filter((id) => /[A-Z]/.test(id));
  expect(ids.length).toBeGreaterThan(5);
  expect(ids.filter((id) => page.includes(id))).toEqual([]);
});

test("the page offers no claim for an answer that is right, also before the sheet passes", () => {
  const sheet = parseWorksheet(sized(2));
  const report = gradeWorksheet(SHORTENER, sheet, { threshold: 60 });
  const claims = [...reportPage(report, sheet, {}).matchAll(/data-id="(.*?)"/g)].map(
    ([, id]) => id,
  );
  const earned = report.expectations.filter(({ credit }) => credit === 1).map(({ id }) => id);
  expect(claims).toContain("estimates.storage");
  expect(earned).toContain("estimates.writeRps");
  expect(earned.filter((id) => claims.includes(id))).toEqual([]);
});

test("an implied attribute is reported once", () => {
  const { terminal } = reportsOf(sized(40).replace("[ttl=0s] 302", "302"));
  expect(terminal.match(/read\s+this\s+step\s+as\s+`without\s+browser\s+caching`/g)).toHaveLength(
    1,
  );
});

test("a report asks for an unreadable line first, and then has the challenges that it cannot change", () => {
  const { brief } = reportsOf(
    sized(6).replace("Counter: deliver", "Counter: deliver [ack=afterr]"),
  );
  expect(brief).toMatch(/afterr[^]*Next step[^]*Tests[^]*passed \[sameKey\][^]*Tests: \d passed, /);
});
