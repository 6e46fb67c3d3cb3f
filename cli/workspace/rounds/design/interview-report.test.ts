import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { loadSystem } from "../../../../graders/designs/authoring/open/load-system.ts";
import { PACKAGE_ROOT } from "../../../../graders/files/index.ts";
import { debriefFor } from "../../../../graders/fixtures/logged-round.ts";
import {
  BLANK_ROUND,
  SHORTENER,
  shortenerSheet,
} from "../../../../graders/fixtures/round-sheets.ts";
import { type Line, newSession, type } from "../../../../graders/fixtures/typed-session.ts";
import type { Session } from "../../../../graders/rounds/index.ts";
import { readResources, withRating } from "../../../../graders/study/index.ts";
import { interviewReport, splitReport, withRubricOf } from "./interview-report.ts";

const MAX_WORDS = 350;
const LONG = "A question of a coach, which goes on and on without any end, ".repeat(20);
const BAD = shortenerSheet({ copies: "1", isTicked: false, hasEstimates: false })
  .replace("mode=insert", "mode=overwrite")
  .replace("| 30 |", "| 1 |")
  .replace("| 1 | 2 |", "| 1 | 1 |")
  .replace("ttl=60s", "ttl=forever")
  .replace("\nWeb->>MySQL: read clicks", "");

function reportOf(session: Session, after: string): string {
  const resources = readResources(PACKAGE_ROOT, session.setup.system);
  return interviewReport(session, withRating(debriefFor(session, after, resources), session));
}

/** Forty questions that are far too long, and an assistant's opinion. */
function prolong(session: Session): Session {
  const { at } = session;
  for (let n = 0; n < 40; n++) {
    const skill = ["caching", "races", "queues"][n % 3] ?? "";
    session.apply({ at, kind: "follow-up", ask: `${n} ${LONG}`, listenFor: [LONG], skill });
    session.apply({ at, kind: "note", text: n % 2 === 0 ? "Not sure." : LONG });
  }
  session.apply({ at, kind: "self-rating", question: `1 ${LONG}`, made: [] });
  const ratings = session.system.rubric.map(({ id }) => ({ row: id, score: 1, reason: LONG }));
  session.apply({ at, kind: "opinion", ratings });
  return session;
}

/** Counts the words on the report's first page, except under "What to work on", which is never shortened. */
function firstPageWords(report: string): number {
  const [page = ""] = report
    .replace(/## What to work on[^]*?(?=## Result)/, "")
    .split("## In detail");
  return page.split(/\s+/).filter((word) => /\w/.test(word)).length;
}

test.each([
  ["is blank", BLANK_ROUND, BLANK_ROUND],
  ["stays bad", BAD, BAD],
  [
    "is half repaired",
    BAD,
    BAD.replace("mode=overwrite", "mode=insert").replace("| 1 |", "| 30 |"),
  ],
  ["is repaired", BAD, shortenerSheet()],
])("the first page of a long round whose sheet %s is one page", async (_, first, last) => {
  const session = newSession({}, SHORTENER);
  const replies = Array.from({ length: 6 }, () => ["Redis", "pass"]).flat();
  const lines = ["next", "next", "next", "next", "ready", ...replies];
  await type(
    session,
    lines.map((line): Line => [0, line]),
    { sheet: first },
  );
  expect(firstPageWords(reportOf(prolong(session), last))).toBeLessThanOrEqual(MAX_WORDS);
});

test("so is that of an unfinished design of a large system", () => {
  const sheet = readFileSync(`${PACKAGE_ROOT}/graders/fixtures/unfinished-sheets/uber.md`, "utf8");
  const session = prolong(newSession({}, loadSystem(PACKAGE_ROOT, "uber")));
  expect(firstPageWords(reportOf(session, sheet))).toBeLessThanOrEqual(MAX_WORDS);
});

test("a written report splits into its first page and its details, without HTML", () => {
  const { page, details } = splitReport(reportOf(newSession({}, SHORTENER), shortenerSheet()));
  expect(page).toMatch(/^\s*\*\*Your drawing[^]*## Challenges/);
  expect(details).toMatch(/## Where the points come from[^]*## Rubric/);
  expect(page + details).not.toMatch(/<\/?(details|summary)|In detail/);
  expect(splitReport("# Interview\r\n## Result\r\n\r\n## Rubric\r\nPeer: 2")).toEqual({
    page: "## Result\n\n",
    details: "## Rubric\nPeer: 2",
  });
});

test("a new report keeps a rubric that was filled in, also that of an earlier version", () => {
  const report = reportOf(newSession({}, SHORTENER), BLANK_ROUND);
  const filled = report.replace("Self: __", "Self: 3");
  expect(withRubricOf(filled.replace("# Interview", "# Stale"), report)).toBe(filled);
  expect(withRubricOf("## Rubric (with Sam)\n\nPeer: 2\n", report)).toContain("Peer: 2");
  expect(withRubricOf("## Result\n\nOld\n\n## Rubric\n\nPeer: 2\n", report)).toMatch(
    /^# Interview[^]*<\/details>\n\nTo grade it again.*\n\n## Rubric\n\nPeer: 2\n$/,
  );
});
