// @vitest-environment happy-dom
import { screen } from "@testing-library/react";
import { expect, test } from "vitest";
import { enter, line, openEditor } from "./fixtures/open-editor.ts";
import { box, click, fill, press } from "./fixtures/render-board.tsx";
import { textOf } from "./fixtures/render-review.tsx";

/* Changes to what a design already has: each must keep the rest. */

test("a moved step stays selected, and a new step goes right after it", () => {
  const saved = openEditor();
  click("read urls in DB", "+ Add a step", "delete clicks in DB", "Move earlier");
  expect(line()).toBe("delete clicks");
  click("+ Add a step", "read clicks in DB");
  expect(saved()).toMatch(/DB: delete clicks\s+API->>DB: read clicks\s+API->>DB: read urls/);
});

test("a second value for a column replaces the first, however it is spelled", () => {
  openEditor();
  click("update urls in DB");
  enter("Column and value", "status = busy");
  click("Set a column");
  enter("Column and value", "Status = free");
  expect(line()).toBe("update urls set Status = 'free'");
});

test("a policy setting keeps the others", () => {
  const saved = openEditor();
  click("read urls in DB", box("API"), /^Set timeouts and retries/, "Once", "30 seconds");
  expect(saved()).toContain("policy: retries=1, backoff=30s");
});

test("a reply shows the status that was picked last", () => {
  openEditor();
  click("read urls in DB", "+ Add a step", "reply Client", /^Status/, "301");
  click("Status: 301", "200");
  expect(screen.getByLabelText("Status: 200")).toBeDefined();
  expect(line()).toBe("reply // 200");
});

test("words that are kept as a note are added to the step's note", () => {
  openEditor();
  click("insert urls in DB", / More$/, "Note, not checked");
  enter("Note", "one row");
  fill("Step", "insert urls unless the moon is full");
  click(/^Keep as a note/);
  expect(textOf(".editor-note")).toBe("Note, not checked: one row, unless the moon is full");
});

test("a new key leaves out a selected column that was removed", () => {
  const saved = openEditor();
  click("read urls in DB", box("DB"), /^ urls$/);
  enter("New column", "owner");
  click("status", "owner", "Remove status", / Index$/);
  expect(saved()).toContain("urls(code pk, owner, index (owner))");
});

test("the form shows the columns and keys that kata read, and removes only the one that is clicked", () => {
  const saved = openEditor((text) =>
    text.replace("urls(code pk, status)", "urls: key (pk), longUrl, ownerId"),
  );
  click("read urls in DB", box("DB"), /^ urls$/, "Remove primary key (key)", "Remove longUrl");
  expect(saved()).toContain("\nurls: key, ownerId\n");
  fill("The table as text", "");
  click("Done");
  expect(saved()).toContain("\nurls: key, ownerId\n");
});

test("a table that is edited as text is saved when a key closes the editor", () => {
  const saved = openEditor((text) =>
    text.replace("urls(code pk, status)", "urls(code pk,\n  status)"),
  );
  click("read urls in DB", box("DB"), /^ urls$/);
  fill("The table as text", "urls(code pk,\n  status, owner)");
  press("Enter", { ctrlKey: true });
  expect(saved()).toContain("status, owner)");
});

test.each([
  ["Note", "one row", "DB: insert urls // one row\n"],
  ["Step", "insert clicks", "DB: insert clicks\n"],
])("closing the editor saves what is typed in the field %s", (field, typed, stored) => {
  const saved = openEditor();
  click("insert urls in DB", / More$/, "Note, not checked");
  fill(field, typed);
  click("Done");
  expect(saved()).toContain(stored);
  expect(screen.queryByLabelText("Step")).toBeNull();
});

test("the editor stays open if a picker refuses what is typed", () => {
  const saved = openEditor();
  click("update urls in DB");
  fill("Column and value", "status > 1");
  click("Done");
  expect(textOf(".editor-entry p")).toContain("Type one value");
  fill("Column and value", "status = busy");
  press("Enter", { ctrlKey: true });
  expect(saved()).toContain("set status = 'busy'");
  expect(screen.queryByLabelText("Step")).toBeNull();
});

test("a count in a reply's note is not its status", () => {
  const saved = openEditor();
  click("read urls in DB", "+ Add a step", "reply Client", / More$/, "Note, not checked");
  enter("Note", "the top 100 links");
  click(/^Status/, "200");
  expect(saved()).toContain("200 the top 100 links");
});
