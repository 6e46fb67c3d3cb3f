// @vitest-environment happy-dom
import { fireEvent, screen } from "@testing-library/react";
import { expect, test } from "vitest";
import { withoutValues } from "../../../graders/fixtures/answers-without-values.ts";
import { labeledSystem } from "../../../graders/fixtures/without-scenarios.ts";
import { enter, line, openEditor } from "./fixtures/open-editor.ts";
import { box, button, click, fill, pageOf, press, renderBoard } from "./fixtures/render-board.tsx";
import { openChallenge, renderReview, textOf } from "./fixtures/render-review.tsx";

const UBER = labeledSystem("uber");
const SILENT = withoutValues("uber", pageOf(UBER, "answers").markdown).replace(
  /write assignments \[guard=state\] only.*/,
  "write assignments",
);

const clauseNames = () =>
  [...document.querySelectorAll(".clause-groups b, .editor-picker .editor-chip")].map(
    (it) => it.textContent,
  );

test("picks and the line are one step, and each updates the other", () => {
  const saved = openEditor();
  click("update urls in DB");
  enter("Column and value", "status = 'busy'");
  click("Add a condition");
  enter("Column and value", "owner = :user");
  click(/^If no row changed/, /^stop if no row changed/);
  expect(line()).toBe(
    "update urls set status = 'busy' where owner = :user, and stop if no row changed",
  );
  expect(saved()).toContain(`Client->>API: call // shorten\n  API->>DB: ${line()}\n`);
  expect(saved()).toContain("urls(code pk, status, owner)");

  fill("Step", "UPDATE urls SET status = 'gone' WHERE status = 'busy'");
  press("Enter");
  expect(textOf(".editor-sentence")).toMatch(/set status = 'gone' +where +status = 'busy'/);
  expect(textOf(".editor-sentence")).not.toContain("owner");
});

test("a typed step is made by the box on show, and kata asks if two boxes could make the first", () => {
  const saved = openEditor();
  click("+ Background job", "New Worker", "read urls in DB");
  fireEvent.change(screen.getByLabelText("Request"), { target: { value: "shorten" } });
  fill("New step", "write clicks");
  press("Enter");
  expect(textOf(".editor-line")).toContain("Which box makes this step to DB?");
  expect(saved()).not.toContain("write clicks");
  click("Worker");
  fill("New step", "read urls");
  press("Enter");
  expect(saved()).toContain("Worker->>DB: write clicks\n  Worker->>DB: read urls");
});

test("a pick replaces a half-typed line, and says so", () => {
  const saved = openEditor();
  click("insert urls in DB");
  fill("Step", "delete urls");
  click(/Expires after$/, "1h", "Done");
  expect(saved()).toContain("insert urls with a TTL of 1h");
  expect(textOf(".dropped-text code")).toBe("delete urls");
});

test("a clause with nothing to choose takes one click", () => {
  openEditor();
  click("read urls in DB", / Lock the rows$/);
  expect(line()).toBe("read urls with a lock");
});

test("a box that is typed after the line moves the step there", () => {
  const saved = openEditor();
  click(/New table or box/, "New Cache", "Close", "insert urls in DB");
  fill("Step", "insert urls in Cache");
  press("Enter");
  expect(saved()).toContain("API->>Cache: insert urls in Cache\n");
});

test("a typed comparison is stored, and two at once are refused", () => {
  const saved = openEditor();
  click("read urls in DB", "Add a condition");
  enter("Column and value", "a = 1 or b = 2");
  expect(screen.getByRole("alert").textContent).toContain("Type one value");
  enter("Column and value", "expires_at < now");
  expect(saved()).toContain("API->>DB: read urls where expires_at < now\n");
});

test("typing filters the clauses by name, in the order of the whole list", () => {
  openEditor();
  click("insert urls in DB", / More$/);
  const all = clauseNames();
  click("Close");
  press("r");
  fill("Filter the clauses", "retr");
  expect(clauseNames()).toContain("Retries");
  expect(clauseNames()).not.toContain("Expires after");
  expect(clauseNames()).toEqual(all.filter((it) => clauseNames().includes(it)));
  fill("Filter the clauses", "hybrid");
  expect(clauseNames()).toEqual(["Note, not checked"]);
});

test.each([
  "generate a random 7 character code, retry if it already exists",
  "put celebrity tweets on a separate queue",
  "do both in one transaction",
  "check if the key exists, then insert",
  "split the tweets over 20 databases by user id",
])("%j gets no suggestion, and changes nothing that is graded", (words) => {
  const saved = openEditor();
  click("insert urls in DB");
  fill("Step", words);
  const offered = [...document.querySelectorAll(".editor-line button")].map((it) => it.textContent);
  expect(offered.filter((it) => !it.startsWith("Keep as a note"))).toEqual([]);
  expect(textOf(".editor-line")).toMatch(/cannot read|not checked/);
  press("Enter");
  expect(saved()).toMatch(/API->>DB: insert urls(?:\n| \/\/ )/);
});

test("words that kata cannot read can be kept as a note, and keep the editor open until then", () => {
  const saved = openEditor();
  click("insert urls in DB");
  fill("Step", "insert urls unless the moon is full");
  click("Done", /^Keep as a note/);
  expect(textOf(".editor-note")).toBe("Note, not checked: unless the moon is full");
  expect(saved()).toContain("insert urls // unless the moon is full");
});

test("a transaction joins two writes to one store, and can be claimed for a queue", () => {
  const saved = openEditor();
  click("insert urls in DB", "+ Add a step", "insert clicks in DB", /One transaction/);
  expect(saved()).toContain("insert urls + insert clicks");
  click("+ Add a step", "send Kafka", /One transaction/);
  expect(saved()).toContain("API->>Kafka: send in the previous transaction");
});

test("a cache on an arrow adds three steps, and opens the blank for its expiry", () => {
  const saved = openEditor();
  click("read urls in DB", box("DB"), "Arrow from API to DB", /^Put a cache here/, "New Cache");
  expect(saved()).toMatch(
    /API->>Cache: read urls\s+opt miss\s+API->>DB: read urls\s+API-\)Cache: write urls\s+end/,
  );
  expect(box("Cache").closest(".box")?.className).toContain("new");
  click("10m");
  expect(saved()).toContain("write urls with a TTL of 10m");
});

test("a cache that is on the board already can be put in front of a read", () => {
  const saved = openEditor();
  click("read urls in DB", "+ Add a step", /New table or box/, "New Cache");
  click(box("Cache"), /^Put it in front/, "API → DB", /^ Cache$/);
  expect(saved()).toMatch(/API->>Cache: read urls\s+opt miss\s+API->>DB: read urls/);
});

test("a job is built from a new worker, a timer and steps", () => {
  const saved = openEditor();
  click("+ Background job", "New Worker", "read urls in DB", "10s", "+ Add a step", "send Kafka");
  expect(saved()).toMatch(/loop every 10s\s+Worker->>DB: read urls\s+Worker->>Kafka: send\s+end/);
  click("Delete this job");
  expect(saved()).not.toContain("loop every");
});

test("a send asks who takes the message, and that worker's steps come next", () => {
  const saved = openEditor();
  click("read urls in DB", "+ Add a step", "send Kafka", "New Worker", "insert clicks in DB");
  expect(saved()).toMatch(
    /API->>Kafka: send\s+Kafka-\)Worker: deliver\s+Worker->>DB: insert clicks/,
  );
  click(box("Kafka"), /^Add a consumer/, "New Worker");
  expect(saved()).toContain("Kafka-)Worker 2: deliver");
});

test("a box that is added in Review has not run yet, and Cancel removes it", () => {
  const saved = renderReview(UBER, SILENT);
  click(/^Add a box/);
  fireEvent.change(document.activeElement!, { target: { value: "Spare worker" } });
  press("Enter");
  expect(textOf(".unrun-changes")).toContain("Spare worker");
  expect(textOf(".challenge-card")).not.toContain("did not fix");
  click("Cancel");
  expect(saved()).toBe(SILENT);
});

test("a store gets a table under any name, a key, a partition key and a relay", () => {
  const saved = openEditor();
  click("insert urls in DB", box("DB"), /^Add a table/);
  enter("Name of the table", "sent events");
  enter("New column", "a, b");
  click("b", "a", / Unique key$/);
  expect(saved()).toContain("sent_events(a, b, unique (b, a))");
  click("Close", /^Shard by/, "code", "Close", /^Send its changes/, / Kafka$/);
  expect(saved()).toMatch(/\| DB +\| sql +\|[ |]*code/);
  expect(saved()).toContain("DB-)Kafka: relay");
});

test("a change is graded once it is run, and Cancel takes all of it back", () => {
  const saved = renderReview(UBER, SILENT);
  const before = openChallenge();
  const lockRows = () => click("Describe this step", / Two writes at once$/, /^with a lock/);
  lockRows();
  expect(openChallenge()).toEqual(before);
  expect(textOf(".unrun-changes")).toMatch(/not run yet.*with a lock/);
  click("Cancel");
  expect(saved()).toBe(SILENT);
  lockRows();
  click("Run it");
  expect(openChallenge()[1]).toBe("Passed");
});

test("a step that fans out says how often it runs", () => {
  renderBoard("twitter", "answers");
  click(box("Fan-out"));
  expect(button(/^(?!.*Passed).*write feeds/).textContent).toContain("about 200 times per request");
  expect(button(/^(?!.*Passed).*write tweets/).textContent).not.toContain("times per request");
});

test("Cancel keeps the record of help that was seen meanwhile", () => {
  const saved = renderReview(UBER, SILENT);
  click("Describe this step", "I don’t know", "Cancel");
  expect(saved()).toContain("help twoRiders");
});

test("in Review, a box opens in the tray and not in a card, and Escape closes a picker first", () => {
  renderReview(UBER, SILENT);
  click(box("Matcher"), /^Add machines/);
  expect(document.querySelector(".draw-card, .draw-toolbar")).toBeNull();
  press("Escape");
  expect(button(/^Add machines/)).toBeDefined();
  expect(document.activeElement?.closest(".editor-tray")).not.toBeNull();
  press("Escape");
  expect(document.querySelector(".editor-tray")).toBeNull();
});

test("a queue on an arrow takes the steps that are ticked, and by default leaves the read", () => {
  const saved = openEditor();
  click("read urls in DB", "+ Add a step");
  fill("New step", "write clicks");
  press("Enter");
  click(box("DB"), "Arrow from API to DB", /^Put a queue here/);
  const ticks = screen.getAllByRole<HTMLInputElement>("checkbox", { name: /→ DB/ });
  expect(ticks.map(({ checked }) => checked)).toEqual([false, true]);
  fireEvent.click(ticks[1]!);
  expect(textOf(".editor-picker")).toContain("Tick at least one step.");
  fireEvent.click(ticks[1]!);
  click("New Queue");
  expect(saved()).toMatch(
    /API->>DB: read urls\s+API->>Queue.*: send\s+Queue.*-\)Worker: deliver.*\s+Worker->>DB: write clicks/,
  );
});
