// @vitest-environment happy-dom
import { fireEvent, screen } from "@testing-library/react";
import { beforeEach, expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../../../graders/files/package-root.ts";
import { openWalkThrough } from "../../../../../graders/worksheets/open-walk-through.ts";
import { testWorkspace } from "../../../../dev/e2e/test-workspace.ts";
import type { Workspace } from "../../../../workspace/api/workspace.ts";
import { click, fill, pageOf } from "../../../whiteboard/fixtures/render-board.tsx";
import { typeStep } from "../../../whiteboard/fixtures/render-review.tsx";
import { renderAnswer } from "../fixtures/render-answer.tsx";
import { keepDraft, readDraft } from "./drafts.ts";
// Loaded ahead, so that no test waits for this lazy module.
import "./level-page.tsx";

const [LOAD, RACE] = ["a-whole-country-signs-up", "rain-outside-the-theater"];
const page = pageOf("uber", "answers");
const ours = openWalkThrough(PACKAGE_ROOT, page.system)!;
const walkThrough = { ...ours, stages: ours.stages.map(({ question: _question, ...it }) => it) };
const find = (selector: string) => document.querySelector<HTMLElement>(selector);
const isSolved = () => find(".level-costs") !== null;
let workspace: Workspace;

beforeEach(() => {
  const real = testWorkspace();
  workspace = {
    ...real,
    designs: { ...real.designs, open: async () => page, walkThrough: async () => walkThrough },
  };
});

async function visit(stage: string): Promise<void> {
  renderAnswer(workspace, `/designs/uber/answer/${stage}`);
  await screen.findByLabelText("Goals");
}

async function logged(kind: string) {
  const { actions } = await workspace.designs.walkThroughRecord({ system: "uber" });
  return actions.filter((it) => it.kind === kind);
}

test("moving data solves a level, which survives a reload and a look at our fixes", async () => {
  await visit(LOAD);
  expect(isSolved()).toBe(false);
  await expect.poll(() => find('[data-row="positions"] button')).not.toBeNull();
  click(find('[data-row="positions"] button')!, "Move it to another box", "New Cache", "Run it");
  await expect.poll(() => logged("solved")).toMatchObject([{ stage: LOAD, wasHelped: false }]);
  await visit(LOAD);
  click(/^Show me/);
  expect(find(".walk-fixes")).not.toBeNull();
  click(/Back to your board/);
  expect(isSolved()).toBe(true);
  click("Start over");
  expect(isSolved()).toBe(false);
  click("Undo");
  expect(isSolved()).toBe(true);
  expect(await logged("solved")).toHaveLength(1);
  click(find('.walk-stages a[href$="/end"]')!);
  expect(document.querySelectorAll('.walk-recap [data-tone="good"]')).toHaveLength(1);
});

test("a new step starts at the request's latest server, whatever arrows our design has", async () => {
  await visit(RACE);
  click("+ Add a step");
  typeStep("read trips");
  expect(
    readDraft("uber", RACE, ours.stages.find(({ id }) => id === RACE)!.level!.sheet),
  ).toContain("Socket servers->>Trips DB: read trips");
});

test.for([/Hint/, /^Show me/])("%s counts as help after a reload", async (help) => {
  await visit(RACE);
  click(help);
  await expect.poll(() => logged("helped")).toHaveLength(1);
  await visit(RACE);
  click(find(".step-line[data-mark]")!);
  click("Add a condition");
  fill("Column and value", "status = free");
  fireEvent.submit(screen.getByLabelText("Column and value"));
  click("Run it");
  await expect.poll(() => logged("solved")).toMatchObject([{ stage: RACE, wasHelped: true }]);
});

test("hints come in three steps, change nothing, and stay while the editor is open", async () => {
  await visit(RACE);
  click(/Hint/, /the parts/, /the steps/, find(".step-line[data-mark]")!);
  expect(find(".editor-sentence")).not.toBeNull();
  expect(find(".level-hint li")!.textContent).toBe("A change to “Book a ride”");
  expect(find(".level-hint .change-groups")!.textContent).toContain("where ___ = ___");
  expect(find(".level-hint button")).toBeNull();
  expect(isSolved()).toBe(false);
});

test("a draft is dropped once its level starts from another design, and not for new instructions", () => {
  const start = ours.stages.find(({ id }) => id === RACE)!.level!.sheet;
  const older = start.replace("One step per line", "Steps");
  keepDraft("uber", RACE, older, "draft");
  expect(readDraft("uber", RACE, start)).toBe("draft");
  const changed = start.replace("write trips", "read trips");
  expect(readDraft("uber", RACE, changed)).toBe(changed);
});
