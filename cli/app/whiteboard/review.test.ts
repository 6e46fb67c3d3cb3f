// @vitest-environment happy-dom
import { fireEvent, screen } from "@testing-library/react";
import { expect, test } from "vitest";
import { withoutValues } from "../../../graders/fixtures/answers-without-values.ts";
import { labeledSystem } from "../../../graders/fixtures/without-scenarios.ts";
import { readRecord } from "../../../graders/fixtures/released-grades.ts";
import { loadSystem } from "../../../graders/designs/authoring/open/load-system.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { setBoxCell } from "../../../graders/editor/edit/edit-boxes.ts";
import { click, fill, pageOf, renderBoard } from "./fixtures/render-board.tsx";
import { openChallenge, renderReview, textOf, typeStep } from "./fixtures/render-review.tsx";

const UBER = labeledSystem("uber");
const OURS = withoutValues("uber", pageOf(UBER, "answers").markdown);
const SILENT = OURS.replace(/write assignments \[guard=state\] only.*/, "write assignments");
const RACE = "Two riders want one driver";

test("a silent step breaks, a weak phrase fails, and the fix blocks the same run", () => {
  renderReview(UBER, SILENT);
  expect(openChallenge()).toEqual([RACE, "Open"]);
  expect(textOf(".review-tray")).toContain("Race condition");
  expect(textOf(".review-column")).not.toMatch(/conditional write|of 100/i);
  click("Describe this step");
  typeStep("write assignments after a separate check");
  expect(openChallenge()).toEqual([RACE, "Failed"]);
  click("Change this step");
  typeStep("write assignments only if status is unchanged");
  expect(openChallenge()).toEqual([RACE, "Passed"]);
  expect(textOf(".technique")).toBe("conditional write");
  expect(textOf(".review-tray")).toContain("blocked");
  expect(document.activeElement?.closest(".challenge-card")).not.toBeNull();

  click(/^Next $/);
  expect(textOf(".result-count")).toBe("Your design passes6 passed.");
  expect(textOf(".review-column")).not.toContain("of 100");
  click("Show score");
  expect(textOf(".score")).toBe("100 of 100");
});

test("the technique that is named is the user's own, with its own trade-off", () => {
  renderReview(UBER, SILENT);
  click("Describe this step");
  typeStep("write assignments with a lock");
  expect(textOf(".challenge-card")).toMatch(/pessimistic locking.*deadlock/);
});

test("confirming the assumption fails the challenge, and words do not undo that", () => {
  const text = renderReview(UBER, SILENT);
  click("That’s my design", "Change this step", "Explain in words instead");
  fill(/^How does your design/, "It is <!-- rare.\n## Boxes");
  click("Save");
  expect(text()).toContain("explain twoRiders: It is <! -- rare. ## Boxes\n");
  click("Change this step");
  fill(/^Step$/, "dispatchers sort it out");
  click(/^Keep as a note/, "Run it");
  expect(text()).toContain("write assignments unconditionally // dispatchers sort it out\n");
  expect(openChallenge()).toEqual([RACE, "Failed"]);
});

test("the step that help shows passes the challenge, and Defend comes back to it", () => {
  renderReview(UBER, SILENT);
  click("I don’t know", "Describe this step");
  expect(textOf(".challenge-help .technique")).toBe("conditional write");
  expect(textOf(".challenge-help")).toContain("only if");
  typeStep("write assignments only if status is unchanged");
  expect(openChallenge()).toEqual([RACE, "Passed with help"]);
  click(/^Next $/);
  const question = textOf(".follow-ups b");
  click(/^Defend your design/);
  expect(textOf(".defense h3")).toBe(question);
  click(/Redis lock/);
  expect(textOf(".defense")).not.toContain("two owners");
  click("Show our points");
  expect(textOf(".defense")).toContain("two owners");
  click("Skip", "Review", "Defend");
  expect(textOf(".defense h3")).toBe(question);
});

test("undo takes back a fix, but not the record of help", () => {
  const text = renderReview(UBER, SILENT);
  click("I don’t know", "Describe this step");
  typeStep("write assignments with a lock");
  click("Undo", "Undo");
  expect(text().match(/^help \w+$/gm)).toEqual(["help twoRiders"]);
  expect(text()).toContain("write assignments\n");
});

test("Next opens a challenge that has passed with help while another was open", () => {
  const overloaded = setBoxCell(OURS, "Socket servers", "machines", "3");
  renderReview(UBER, `${overloaded}\n## Challenges\n\nhelp tripEnds\n`);
  fill("Machines", "90");
  fireEvent.submit(screen.getByLabelText("Machines"));
  click(/^Next $/);
  expect(openChallenge()).toEqual(["A trip ends while payments are down", "Passed with help"]);
  click(/^Next $/);
  expect(textOf(".result-count")).toContain("You had help with 1 of those that passed");
});

test("a dispute is stored, changes no state, and can be withdrawn", () => {
  const text = renderReview(UBER, SILENT);
  click("kata misread something");
  fill(/^Is kata still wrong/, "One matcher owns each city.");
  click("Dispute");
  expect(openChallenge()).toEqual([RACE, "Open, disputed"]);
  click("kata misread something", "Withdraw");
  expect(text()).not.toContain("One matcher owns");
  click("Skip");
  expect(textOf(".result-count")).toBe("Not passed yet5 passed, 1 open. Open blocks the pass.");
});

test("correcting a reading on the end screen runs the challenges again", () => {
  renderReview(UBER, OURS.replaceAll(/(read|write) positions/g, "$1 stuff"));
  expect(textOf(".result-count")).toContain("6 passed");
  click("Assumptions");
  fill("What stuff holds", "other");
  expect(textOf(".result-count")).toContain("Not passed yet");
});

test("a correction that contradicts a name is refused with a reason", () => {
  renderReview(UBER, OURS.replaceAll(/(read|write) positions/g, "$1 locations"));
  click("Assumptions");
  fill("What locations holds", "trips");
  expect(textOf(".readings [role=alert]")).toContain("by its name");
});

test("an overloaded box is resized in its challenge, which says when a change did not help", () => {
  renderReview(UBER, setBoxCell(OURS, "Socket servers", "machines", "3"));
  const resize = (machines: string): void => {
    fill("Machines", machines);
    fireEvent.submit(screen.getByLabelText("Machines"));
  };
  resize("4");
  expect(textOf(".challenge-card [role=status]")).toContain("did not fix");
  resize("90");
  expect(openChallenge()[1]).toBe("Passed");
});

test("a missing API is written in place", () => {
  const section = /^## API\n[^]*?(?=^## )/m;
  const [blank] = section.exec(pageOf(UBER, "candidate").markdown)!;
  renderReview(
    UBER,
    OURS.replace(section, () => blank),
  );
  fill("API", /```text\n([^`]*)/.exec(section.exec(OURS)![0])![1]!);
  click("Run it");
  expect(textOf(".review-column")).not.toMatch(/Open|Failed|Not passed/);
});

test("changing a table hides and keeps the stored answers", () => {
  const answer = "No column of trips holds the mood (mood).";
  const text = renderReview(UBER, OURS.replace("- surge(", `${answer}\n$&`));
  click(/API and tables$/);
  const { value } = screen.getByLabelText<HTMLTextAreaElement>("Data model");
  expect(value).not.toContain(answer);
  fill("Data model", value.replace("multiplier", "factor"));
  click(screen.getAllByText("Run it")[1]!);
  expect(text()).toMatch(/pk, factor[^`]*No column of trips holds the mood/);
});

test.each([
  ["API", 0, "POST /books"],
  ["Data model", 1, "books(id pk"],
])("a bare answer does not replace the %s", (label, at, example) => {
  const text = renderReview(UBER, OURS);
  click(/API and tables$/);
  const box = screen.getByLabelText<HTMLTextAreaElement>(label);
  const [saved, shown] = [text(), box.value];
  fill(label, "short_code");
  click(screen.getAllByText("Run it")[at]!);
  expect(textOf(".review-form [role=alert]")).toContain(example);
  expect(text()).toBe(saved);
  click("Restore my text");
  expect(box.value).toBe(shown);
});

test("each table of a store can get its own partition key", () => {
  const text = renderReview(UBER, setBoxCell(OURS, "Trips DB", "shard key", ""));
  click("One per table");
  fill("Key of trips", "tripID");
  fill("Key of payments", "paymentID");
  fireEvent.submit(screen.getByLabelText("Key of trips"));
  expect(text()).toContain("trips by tripID, payments by paymentID");
});

test("a hint starts with a nudge, and gets concrete only on request", () => {
  renderBoard("uber");
  click("Trace", "Hint");
  const hints = (): string => document.querySelector(".review-hints")?.textContent ?? "";
  expect(hints()).toContain("Walk through “Report a position”");
  expect(hints()).not.toContain("store");
  click("Tell me more", "Tell me more");
  expect(hints()).toContain("Add a step in which a server writes");
});

test("Scope states the requirements with their figures, and then the load and the data", () => {
  renderBoard("twitter");
  click("Scope");
  const list = screen.getByText("What it must do", { selector: "summary" }).parentElement!;
  expect([...list.querySelectorAll("h3")].map((it) => it.textContent)).toEqual([
    "Functional requirements",
    "Non-functional requirements",
    "Out of scope",
    "Load",
    "Data",
  ]);
  expect(list.textContent).toContain("Optional: users follow an account");
  expect(list.textContent).toContain("Read the feed (feed)estimate 22×200 ms");
  expect(list.textContent).toContain("100 million followers");
});

test("Scope's tables show an estimate's value only once it is right", () => {
  renderBoard("url-shortener");
  click("Scope");
  const estimate = (answer: string) => {
    fill(textOf(".estimate label"), answer);
    return textOf(".scope-requests tbody td:nth-child(2)");
  };
  expect(textOf(".scope-requests")).toContain("You estimate some of these numbers below.");
  expect(estimate("4000")).toBe("estimate 1");
  expect(estimate("40")).toBe("38.6/s");
});

test("with all challenges passed, the result names what still prevents a pass", () => {
  renderReview(UBER, OURS.replace("PATCH /v1/trips", "GET /v1/trips"));
  const problem = textOf(".challenge-card h4");
  const { value } = screen.getByLabelText<HTMLTextAreaElement>("API");
  fill("API", value.replaceAll("/v1/", "/v2/"));
  click("Run it");
  expect(textOf(".challenge-card [role=status]")).toContain("did not fix");
  click("Result");
  expect(textOf(".result-count")).toMatch(/^Not passed yet6 passed.*API and tables/);
  expect(textOf(".result-count")).toContain(problem);
});

test("Review does not lead back to a disputed challenge", () => {
  renderReview(
    UBER,
    `${SILENT}\n## Challenges\n\ndispute twoRiders: One matcher owns each city.\n`,
  );
  expect(textOf(".result-count")).toMatch(/^Not passed yet5 passed/);
});

test("a step is added after the step that is being edited", () => {
  const text = renderReview(UBER, SILENT);
  click("Describe this step", "+ Add a step");
  typeStep("read payments");
  expect(text()).toMatch(/write assignments\n.*read payments\n/);
});

test("steps that kata cannot recognize block the pass, until they are explained", () => {
  const { text } = readRecord("top-k").find(({ name }) => name === "right/named-sketch.md")!;
  const sheet = text.replace(/^explain .*/m, "");
  renderReview(loadSystem(PACKAGE_ROOT, "top-k"), sheet);
  expect(openChallenge()[1]).toBe("Open");
  expect(textOf(".challenge-card")).toContain(
    "Route each event to the machine that owns its total",
  );
  expect(screen.getByRole("button", { name: "Add a step" })).toBeDefined();
  click("Explain it in words");
  fill(/^How does your design/, "One counter has each total.");
  click("Save");
  expect(openChallenge()[1]).toBe("Explained, but not tested");
  click(/^Next $/);
  expect(textOf(".result-count")).toMatch(/^Your design passes.*1 explained but not tested/);
});

test("the form of the tables shows what kata has read, and what not, while the user types", () => {
  renderReview(UBER, OURS);
  click(/API and tables$/);
  fill("Data model", "cabs(plate pk); zones(name)\n// a comment\nWe add the rest tomorrow.");
  const { textContent } = screen.getByLabelText("Data model").nextElementSibling!;
  expect(textContent).toMatch(/comment\.We add the rest tomorrow\.kata read 2 tables/);
  expect(textContent).toContain("cabs(plate, primary key (plate))zones(name)");
});
