import { Fragment, type ReactElement, useEffect, useMemo, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { KINDS } from "../board/kinds.ts";
import { Picture } from "../board/picture.tsx";
import { useLayout } from "../board/use-layout.ts";
import { useWindowEvent } from "../../controls/use-window-event.ts";
import { usePage } from "../state/page.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { readParts } from "./read-parts.ts";
import { SheetPart, isNoteText } from "./sheet-part.tsx";

/** The whole sheet as a form. It is also what gets printed, from either view. */
export function SheetView({ isShown }: { readonly isShown: boolean }): ReactElement | false {
  const [isPrinting, setPrinting] = useState(false);
  useWindowEvent("beforeprint", () => flushSync(() => setPrinting(true)));
  useWindowEvent("afterprint", () => setPrinting(false));
  return (isShown || isPrinting) && <SheetParts />;
}

function SheetParts(): ReactElement {
  const { sheet, ui, setUi } = useWhiteboard();
  const { audience } = usePage();
  const parts = useMemo(() => readParts(sheet.text), [sheet.text]);
  const root = useRef<HTMLElement>(null);
  const { goal } = ui;
  useEffect(() => {
    if (goal === undefined) return;
    const places = [...(root.current?.querySelectorAll<HTMLElement>("[data-line]") ?? [])];
    // A slot is reported by the line of its marker, which is just above its field.
    const lineOf = (it: HTMLElement): number =>
      Number(it.dataset["line"]) - (it.matches("tr") ? 0 : 2);
    const place = places.findLast((it) => lineOf(it) <= goal);
    (place?.querySelector<HTMLElement>("textarea, input") ?? place)?.focus();
    place?.scrollIntoView({ block: "center" });
    setUi({ goal: undefined });
  }, [goal, setUi]);
  const picturePlace = parts.findLast(({ section }) => section === "boxes");
  return (
    <article className="sheet" ref={root}>
      {parts.map((part, index) => {
        if (isNoteText(part, parts[index - 1], audience)) return undefined;
        // Unlike its index, this stays the same while a note above it comes and goes.
        const above = parts.slice(0, index).filter(({ token }) => token?.type !== "blockquote");
        return (
          <Fragment key={part.token?.type === "blockquote" ? `quote ${index}` : above.length}>
            <SheetPart part={part} edit={sheet.edit} />
            {part === picturePlace && <DesignPicture />}
          </Fragment>
        );
      })}
    </article>
  );
}

function DesignPicture(): ReactElement | false {
  const { board } = useWhiteboard();
  const { arrows, layout } = useLayout();
  const boxes = board.boxes.map(({ name, kind }) => ({
    id: name,
    label: name,
    family: KINDS[kind].family,
  }));
  return (
    arrows.length > 0 && (
      <figure>
        <Picture boxes={boxes} arrows={arrows} layout={layout} />
      </figure>
    )
  );
}
