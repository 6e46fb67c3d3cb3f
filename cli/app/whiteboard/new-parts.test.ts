// @vitest-environment happy-dom
import { render } from "@testing-library/react";
import { createElement, type ReactElement } from "react";
import { expect, test } from "vitest";
import { readBoard } from "../../../graders/designs/index.ts";
import { box, click, pageOf } from "./fixtures/render-board.tsx";
import { arrowsOf } from "./layout/board-links.ts";
import { useSheet } from "./state/use-sheet.ts";
import { WhiteboardView } from "./whiteboard-view.tsx";
import { NewParts } from "./canvas/new-parts.ts";

const PAGE = pageOf("url-shortener", "answers");
const ARROW = arrowsOf(readBoard(PAGE.markdown))[0]!;

function Board(): ReactElement {
  const view = createElement(WhiteboardView, { page: PAGE, sheet: useSheet(PAGE.markdown) });
  return createElement(NewParts, { value: { boxes: [ARROW.to], arrows: [ARROW] } }, view);
}

test("every stage marks the new box", () => {
  render(createElement(Board));
  for (const stage of ["Draw", "Trace", "Review", "Defend"]) {
    click(stage);
    const marked = [...document.querySelectorAll(".canvas .box.new [data-box]")];
    expect(marked.map((it) => it.getAttribute("title"))).toEqual([ARROW.to]);
    expect(box(ARROW.to).getAttribute("aria-description")).toBe("new");
  }
});
