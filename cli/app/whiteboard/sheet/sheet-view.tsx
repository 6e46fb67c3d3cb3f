import { Fragment, type ReactElement, useEffect, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { NOTATION_FILE, notationOf } from "../../../../graders/designs/index.ts";
import { plainArrows } from "../board/arrow-look.ts";
import { plainBox } from "../board/box-look.ts";
import { useDisclosedParts } from "../interview/use-disclosed-parts.ts";
import { Picture } from "./picture.tsx";
import { Prose } from "./prose.tsx";
import { useLayout } from "../state/use-layout.ts";
import { useWindowEvent } from "../../controls/use-window-event.ts";
import { usePage } from "../state/page.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import type { Part } from "../text/read-parts.ts";
import { SheetPart } from "./sheet-part.tsx";
import { SheetSection } from "./sheet-section.tsx";
import { useDispatch } from "../state/use-ui.ts";

/** The whole worksheet as a form. It is also rendered for printing, even while the board is shown. */
export function SheetView({ isShown }: { readonly isShown: boolean }): ReactElement | false {
  const [isPrinting, setPrinting] = useState(false);
  useWindowEvent("beforeprint", () => flushSync(() => setPrinting(true)));
  useWindowEvent("afterprint", () => setPrinting(false));
  return (
    (isShown || isPrinting) && (
      <div className="sheet-scroll">
        <SheetParts isPrinting={isPrinting} />
      </div>
    )
  );
}

function SheetParts({ isPrinting }: { readonly isPrinting: boolean }): ReactElement {
  const { sheet, ui } = useWhiteboard();
  const dispatch = useDispatch();
  const { audience } = usePage();
  const parts = useDisclosedParts();
  const root = useRef<HTMLElement>(null);
  const { goal } = ui;
  useEffect(() => {
    if (goal === undefined) return;
    const places = [...(root.current?.querySelectorAll<HTMLElement>("[data-line]") ?? [])];
    // Match a field from two lines earlier, since findings point at the slot marker just above it.
    const lineOf = (it: HTMLElement): number =>
      Number(it.dataset["line"]) - (it.matches("tr") ? 0 : 2);
    const place = places.findLast((it) => lineOf(it) <= goal);
    place?.closest("details")?.setAttribute("open", "");
    (place?.querySelector<HTMLElement>("textarea, input") ?? place)?.focus();
    place?.scrollIntoView({ block: "center" });
    dispatch.arriveAtLine();
  }, [goal, dispatch]);
  const picturePlace = parts.findLast(({ section }) => section === "boxes");
  const render = (part: Part): ReactElement => (
    <Fragment key={parts.indexOf(part)}>
      <SheetPart part={part} edit={sheet.edit} />
      {part === picturePlace && <DesignPicture />}
    </Fragment>
  );
  const sections = [...new Set(parts.map(({ section }) => section))];
  return (
    <article className="sheet" ref={root}>
      {audience === "candidate" && !isPrinting
        ? sections.map((name) => (
            <SheetSection
              key={name}
              parts={parts.filter(({ section }) => section === name)}
              render={render}
            />
          ))
        : parts.map(render)}
      {sheet.text.includes(`](${NOTATION_FILE})`) && (
        <details className="notation" open={isPrinting}>
          <summary>Notation, capacities and rules</summary>
          <Prose text={notationOf()} />
        </details>
      )}
    </article>
  );
}

function DesignPicture(): ReactElement | false {
  const whiteboard = useWhiteboard();
  const { board } = whiteboard;
  const { positions } = useLayout();
  const arrows = plainArrows(whiteboard);
  const boxes = board.boxes.map((box) => ({ ...plainBox(whiteboard, box), isSelected: false }));
  return (
    arrows.length > 0 && (
      <figure>
        <Picture boxes={boxes} arrows={arrows} positions={positions} notes={board.sketch.notes} />
      </figure>
    )
  );
}
