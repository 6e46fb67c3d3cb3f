// @vitest-environment happy-dom
import { renderHook } from "@testing-library/react";
import { createElement } from "react";
import { expect, onTestFinished, test, vi } from "vitest";
import { createVariant } from "../../../../graders/designs/index.ts";
import { renderBlank } from "../../../../graders/worksheets/render-markdown.ts";
import { testWorkspace } from "../../../dev/e2e/test-workspace.ts";
import type { Workspace } from "../../../workspace/api/workspace.ts";
import { WorkspaceContext } from "../../data/use-workspace.ts";
import { useSubmission } from "../../whiteboard/guide/use-submission.ts";
import { isBlankSheet, useFirstDesign } from "./board-page.tsx";

/** Renders `useFirstDesign` with "" as the blank worksheet, and records its calls to the workspace. */
function board(initial: string) {
  const calls: string[] = [];
  const progress = {
    recordBlankSheet: async () => void calls.push("begun"),
    recordSheet: async (it: { text: string }) => void calls.push(it.text),
  };
  const value = { progress } as unknown as Workspace;
  const { result, rerender, unmount } = renderHook((text) => useFirstDesign("twitter", text, ""), {
    initialProps: initial,
    wrapper: ({ children }) => createElement(WorkspaceContext, { value }, children),
  });
  onTestFinished(unmount);
  return { calls, edit: rerender, leave: unmount, submit: () => result.current(false) };
}

test("neither drawing nor leaving the board submits a design", () => {
  const { calls, edit, submit, leave } = board("");
  edit("half drawn");
  edit("drawn");
  submit();
  edit("changed");
  leave();
  expect(calls).toEqual(["begun", "drawn"]);
});

test("starting over begins a second try, unless it is undone", () => {
  const { calls, edit } = board("drawn");
  for (const text of ["", "drawn"]) edit(text);
  expect(calls).toEqual([]);
  for (const text of ["", "new"]) edit(text);
  expect(calls).toEqual(["begun"]);
});

test("a sheet is submitted in Review alone: as it opens, after each answer, and as it closes", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const submitted: string[] = [];
  const { rerender, unmount } = renderHook(
    ({ text, isInReview }) => useSubmission(text, isInReview, () => void submitted.push(text)),
    { initialProps: { text: "", isInReview: false } },
  );
  const show = (text: string, isInReview: boolean, ms: number): void => {
    rerender({ text, isInReview });
    vi.advanceTimersByTime(ms);
  };
  show("half drawn", false, 60_000);
  show("drawn", true, 0);
  show("wrong click", true, 1_000);
  show("answer", true, 2_000);
  document.body.appendChild(document.createElement("input")).focus();
  show("half a figure", true, 60_000);
  show("typed step", true, 60_000);
  document.querySelector("input")!.blur();
  vi.advanceTimersByTime(2_000);
  show("before closing the tab", true, 0);
  document.dispatchEvent(new Event("visibilitychange"));
  show("figure", true, 0);
  show("figure", false, 0);
  show("half repaired", false, 60_000);
  unmount();
  expect(submitted).toEqual(["drawn", "answer", "typed step", "before closing the tab", "figure"]);
});

test("a blank sheet of an earlier release is blank, until the user writes on it", async () => {
  const { designs } = testWorkspace();
  const { markdown, system } = await designs.open({
    system: "url-shortener",
    audience: "candidate",
  });
  const earlier = renderBlank(createVariant(system))
    .replace("set: {}", "$&\nedition: 2")
    .replace("Round freely.", "");
  expect(earlier).not.toBe(markdown);
  expect(isBlankSheet(earlier, markdown)).toBe(true);
  for (const [empty, filled] of [
    ["| | | | | | |", "| API | service | | | | |"],
    ["```text\n", "```text\nShort links.\n"],
    ["sequenceDiagram\n```", "sequenceDiagram\nClient->>API: shorten\n```"],
    ["| per second | |", "| per second | 40 |"],
  ] as const)
    expect(isBlankSheet(earlier.replace(empty, filled), markdown), filled).toBe(false);
});
