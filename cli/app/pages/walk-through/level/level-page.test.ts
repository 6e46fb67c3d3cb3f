// @vitest-environment happy-dom
import { screen } from "@testing-library/react";
import { beforeEach, expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../../../graders/files/package-root.ts";
import { openWalkThrough } from "../../../../../graders/worksheets/open-walk-through.ts";
import { testWorkspace } from "../../../../dev/e2e/test-workspace.ts";
import type { Workspace } from "../../../../workspace/api/workspace.ts";
import { click, pageOf } from "../../../whiteboard/fixtures/render-board.tsx";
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
  click(find('[data-row="positions"] button')!, "Move or cache this data");
  click(screen.getAllByText("+ Cache")[0]!);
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
  typeStep("only if status is free");
  await expect.poll(() => logged("solved")).toMatchObject([{ stage: RACE, wasHelped: true }]);
});

test("Enter offers options instead of dropping words, and the last hint can be typed as it is", async () => {
  await visit(RACE);
  click(/Hint/, /Another hint/, /exact edits/, find(".step-line[data-mark]")!);
  typeStep("update drivers, but collect them first");
  expect(find('.step-editor [aria-selected="true"]')).not.toBeNull();
  typeStep("check if the key already exists and if so generate a new one");
  expect(find('.step-editor [role="status"]')!.textContent).not.toContain("<column>");
  typeStep(find(".level-edits code")!.textContent);
  expect(isSolved()).toBe(true);
});

test("the last hint makes our change, which counts as help and can be undone", async () => {
  await visit(RACE);
  click(/Hint/, /Another hint/, /exact edits/, "Make this change");
  await expect.poll(() => logged("solved")).toMatchObject([{ stage: RACE, wasHelped: true }]);
  click("Undo");
  expect(isSolved()).toBe(false);
});

test("a draft is dropped once its level starts from another design, and not for a new edition", () => {
  const start = ours.stages.find(({ id }) => id === RACE)!.level!.sheet;
  const older = start.replace("edition: 5", "edition: 4").replace("One step per line", "Steps");
  keepDraft("uber", RACE, older, "draft");
  expect(readDraft("uber", RACE, start)).toBe("draft");
  const changed = start.replace("write trips", "read trips");
  expect(readDraft("uber", RACE, changed)).toBe(changed);
});
