// @vitest-environment happy-dom
import { screen } from "@testing-library/react";
import { expect, test } from "vitest";
import { loadSystem } from "../../../graders/designs/authoring/open/load-system.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { click, fill, pageOf, press } from "./fixtures/render-board.tsx";
import {
  choose,
  openChallenge,
  renderReview,
  textOf,
  typeStep,
} from "./fixtures/render-review.tsx";

const OURS = pageOf("url-shortener", "answers").markdown;
const review = (markdown: string) => renderReview("url-shortener", markdown);

test("wrong estimates are explained, and can be skipped", () => {
  const section = /^## Estimates\n[^]*?(?=^## )/m;
  const [blank] = section.exec(pageOf("url-shortener", "candidate").markdown)!;
  review(OURS.replace(section, () => blank));
  click("Scope");
  for (const number of [5, 4, 3, 1, 2]) {
    click(new RegExp(`^Estimate ${number}`));
    fill(textOf(".estimate label"), "1");
    press("Enter");
  }
  click("Explain");
  expect(textOf(".estimate [role=status] dl")).toMatch(
    /New links.*How long links are kept.*100M.*10 years.* ≈ 12 billion$/,
  );
  expect(textOf(".estimate dl + dl")).toMatch(
    /retention period × Size of a stored link= 12 billion × 500 B ≈ 6 TB$/,
  );
  click("Hint");
  expect(textOf(".review-hints")).toContain("Turn each daily total into a rate");
  click("Review", "Skip them");
  expect(textOf(".result-count")).toContain("design passes");
});

/** A design with a service and a database, plus `step` in the redirect request and `boxes` as extra box rows. */
function firstDesign(step: string, boxes = ""): string {
  return pageOf("url-shortener", "candidate")
    .markdown.replace(
      /\| Client .*\n/,
      `$&| API | service | | | | |\n| DB | sql | | | | |\n${boxes}`,
    )
    .replace(/slot: dataModel[^]*?text\n/, "$&urls(short pk, long, expiresAt, clicks)\n")
    .replace(
      /### `shorten[^]*?Diagram\n/,
      "$&Client->>API: shorten\nAPI->>DB: write urls [id=counter]\n",
    )
    .replace(
      /### `redirect[^]*?Diagram\n/,
      `$&Client->>API: redirect\nAPI->>DB: read urls\n${step}\n`,
    );
}

test("a box that no step uses is named at the failure, and help puts it to use", () => {
  const text = review(firstDesign("API-)DB: write clicks", "| Redis | cache | | | | |\n"));
  click("Result", /viral/);
  expect(textOf(".challenge-card")).toMatch(/Reads of urls.*No step uses Redis/);
  click("I don’t know", "Make this change");
  expect(text()).toContain("API->>Redis: read urls");
  expect(textOf(".challenge-card")).not.toContain("No step uses");
});

test("help says which problem is left after its change", () => {
  review(firstDesign("API->>DB: write clicks"));
  click("Result", /^Clicks must count/, "I don’t know");
  expect(textOf(".challenge-help")).toMatch(/Kafka.*fails on the next: Writes of clicks swamp DB/);
  click("Make this change");
  expect(textOf(".challenge-card")).toContain("Writes of clicks swamp DB");
  click("I don’t know");
  expect(textOf(".challenge-help")).not.toContain("fails on the next");
  click("Make this change");
  expect(textOf(".challenge-card")).not.toMatch(/Failed|Writes of clicks swamp/);
});

test("a missing step is added in Review, which goes on to the challenges", () => {
  review(firstDesign(""));
  expect(openChallenge()[0]).toBe("Requests work");
  click("Add a step");
  typeStep("write urls");
  expect(openChallenge()[0]).not.toBe("Requests work");
});

test("a challenge that waits for an answer says where the question is", () => {
  const table = "urls(id pk, short_code, long_url, clicks, expires_at)";
  review(firstDesign("API-)DB: write clicks").replace(/^urls\(short.*/m, table));
  click("Result");
  click(screen.getAllByText(/waits for another answer/)[0]!);
  expect(textOf(".challenge-card")).toMatch(/open questions under .*“API and tables”/);
});

test("a challenge on the user's word says in a full sentence what may go wrong", () => {
  const table = "urls(id pk, short_code, long_url, clicks, expires_at)";
  review(firstDesign("API-)DB: write clicks").replace(/^urls\(short.*/m, table));
  choose(/^Each value is computed from a unique ID/);
  expect(textOf(".challenge-card")).toContain("It may be that urls accepts a duplicate row.");
});

const COMPARED = "The server compares the expiration time with the clock on every redirect.";

test("where no step is enough, the main button runs the tables", () => {
  review(firstDesign("API-)DB: write clicks").replace(/^urls\(short.*/m, ""));
  click("Result", /expired link/);
  fill(/^Data model/, "urls(short pk, long, expires_at)");
  click(document.querySelector<HTMLElement>(".challenge-card .primary")!);
  choose(COMPARED);
  expect(openChallenge()[1]).toBe("Not tested");
});

test("a challenge that kata can test only in part has the interviewer's question, and a model answer on request", () => {
  review(OURS);
  expect(textOf(".result-count")).toBe(
    "Your design passes6 passed. Defend asks what kata cannot test.",
  );
  click(/^The age of a copy in Redis.*only a part of “An expired link must stop working”/);
  expect(textOf(".challenge-card")).toMatch(
    /only a part of “An expired link must stop working”.*An interviewer would ask.*What stops the next redirect\?.*cannot fully test this in any design/,
  );
  const answer = screen.getByText(/The cached entry knows when/).closest("details")!;
  expect(answer.open).toBe(false);
});

test("what kata has assumed is behind one link", () => {
  const system = loadSystem(PACKAGE_ROOT, "url-shortener");
  const withoutLogic = { ...system, design: { ...system.design, logic: {} } };
  const silent = OURS.replace(/(?<=Web servers->>Redis: read links).*/, "").replaceAll(
    /^(\| URL store \| \w+ \|)(?:[^|]*\|){3}/gm,
    "$1 | | |",
  );
  renderReview(withoutLogic, silent);
  expect(document.body.textContent).not.toContain("kata assumed");
  click("Assumptions");
  expect(textOf(".result-tray")).toMatch(/kata assumed that .*kata assumed replicas of URL store/);
});

test("an answer that costs points says so", () => {
  review(OURS.replace("{originalURL, expiresAt?}", "{originalURL}"));
  expect(textOf(".result-count")).toContain("design passes");
  click(/Weak spots/);
  expect(screen.getAllByLabelText(/costs points/)).toHaveLength(1);
});
