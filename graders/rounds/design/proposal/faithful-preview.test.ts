import { expect, test } from "vitest";
import { BLANK_ROUND, SHORTENER, shortenerSheet } from "../../../fixtures/round-sheets.ts";
import { proposalOf } from "./proposal-of.ts";
import type { Translation } from "./translation.ts";

const SHEET = shortenerSheet();
const quote = "Change it";
const CACHED = { request: "stats", steps: ["Web->>Redis: read clicks"], after: 1, quote };

function propose(sheet: string, translation: Translation) {
  const proposal = proposalOf({ system: SHORTENER, sheet, words: quote, translation });
  return { ...proposal, others: proposal.changes.flatMap(({ others }) => others) };
}

const withStats = (lines: string) => SHEET.replace("Web->>MySQL: read clicks", lines);
const withPolicy = (settings: string) =>
  SHEET.replace("\n## Requests", `\npolicy: ${settings}\n\n## Requests`);

test("the lines that stay keep their words and their nesting", () => {
  const lines = "  %% cache → store\n  opt owner → known\n    Web->>MySQL: read clicks\n  end";
  expect(propose(withStats(lines), { paths: [CACHED] }).sheet).toContain(lines);
});

test("a comment or a note that comes or goes is shown", () => {
  const sheet = withStats("Note over Web: mine\nWeb->>MySQL: read clicks %% why\n%% stays");
  const steps = [...CACHED.steps, "%% stays", "Note over Web: use a lock"];
  expect(propose(sheet, { paths: [{ ...CACHED, steps, replaces: [2, 3, 4] }] }).others).toEqual([
    "Comment: use a lock",
    "Comment: no longer mine",
    "Comment: no longer why",
  ]);
});

test("the blank board's client makes way only for a new client, which is shown", () => {
  const boxes = [{ name: "Phone", kind: "client", quote }] as const;
  expect(propose(BLANK_ROUND, { boxes: [...boxes] }).others).toContain("Client (removed)");
  const both = BLANK_ROUND.replace(/\| Client \|.*\n/, "$&| Phone | client | | | | |\n");
  const { sheet } = propose(both, { boxes: [{ name: "Web", kind: "service", quote }] });
  expect(sheet).toMatch(/\| Client \|[^]*\| Web \|/);
});

test.each([
  ["timeout=1s", "banana=2"],
  ["timeout=1s", "timeout=2s"],
  ["timeout=1s, retrys=3", "backoff=1s"],
])("a policy of %s with %s added is refused, since a setting would be lost", (settings, text) => {
  const { changes, unused } = propose(withPolicy(settings), {
    parts: [{ part: "policy", text, quote }],
  });
  expect(changes).toEqual([]);
  expect(unused[0]?.why?.text).toContain("cannot read the policy");
});

test("a setting that kata cannot read has a number, and can be replaced", () => {
  const parts: Translation["parts"] = [{ part: "policy", text: "retries=3", replaces: [1], quote }];
  expect(propose(withPolicy("retrys=3, timeout=1s"), { parts }).sheet).toContain(
    "policy: retries=3, timeout=1s\n",
  );
});

test("an answer that is shown as removed is removed", () => {
  const answer = "// shorten: the long URL is originalUrl";
  const { others, sheet } = propose(SHEET.replace("GET /{key}", `${answer}\n$&`), {
    parts: [{ part: "api", text: "", replaces: [2], quote }],
  });
  expect(others).toEqual([`API: no longer ${answer}`]);
  expect(sheet).toBe(SHEET);
});
