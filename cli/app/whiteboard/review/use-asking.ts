import { useLayoutEffect, useRef, useState } from "react";
import type { OpenItem } from "../../../../graders/designs/index.ts";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import type { Errand } from "./use-show.ts";

/** The way through the open items, one at a time. */
export interface Asking {
  readonly item: OpenItem | undefined;
  /** The failure for which the item is asked again. */
  readonly errand: Errand | undefined;
  /** How many items have ended, and how many are open. An answer can raise or settle others. */
  readonly progress: { readonly done: number; readonly left: number };
  /** The open items that the user has passed over. */
  readonly skipped: readonly OpenItem[];
  /** Ends the item, with this edit of the sheet if it needs one. */
  readonly answer: (change?: (text: string) => string) => void;
  readonly skip: () => void;
  /** Takes the last answer or skip back. Undefined if there is none, or if the sheet has changed since. */
  readonly back: (() => void) | undefined;
  /** Shows an item until it is answered or skipped, even if it is not open. */
  readonly hold: (item: OpenItem, errand?: Errand) => void;
  readonly askAgain: () => void;
}

interface Held {
  readonly item: OpenItem;
  readonly errand: Errand | undefined;
  readonly text: string;
}

type Move = { readonly skipped: string } | { readonly textAfter: string };

/** An edit plays no incident, but the last answer does. */
export function useAsking(open: readonly OpenItem[]): Asking {
  const { sheet, run } = useWhiteboard();
  const dispatch = useDispatch();
  const [moves, setMoves] = useState<readonly Move[]>([]);
  const [lastHeld, setHeld] = useState<Held>();
  // The answers of a question are edits of the text on which it was asked.
  const held =
    lastHeld?.item.kind === "choose" && lastHeld.text !== sheet.text ? undefined : lastHeld;
  const isAnswering = useRef(false);
  const skipped = moves.flatMap((move) => ("skipped" in move ? move.skipped : []));
  const left = open.filter(({ key }) => !skipped.includes(key));
  const item = held?.item ?? left[0];
  useLayoutEffect(() => {
    if (!isAnswering.current || item !== undefined) return;
    isAnswering.current = false;
    if (run?.hasSkippedIncidents === true) dispatch.playIncidents();
  });
  const goOn = (next: readonly Move[]): void => {
    isAnswering.current = true;
    setHeld(undefined);
    setMoves(next);
  };
  const last = moves.at(-1);
  const back = (): void => {
    if (last !== undefined && "textAfter" in last) sheet.undo?.();
    goOn(moves.slice(0, -1));
  };
  return {
    item,
    errand: held?.errand,
    progress: { done: moves.length, left: left.length },
    skipped: open.filter(({ key }) => skipped.includes(key)),
    answer(change) {
      const textAfter = change?.(sheet.text) ?? sheet.text;
      if (textAfter === sheet.text) return goOn([...moves]);
      sheet.edit(() => textAfter);
      goOn([...moves, { textAfter }]);
    },
    skip: () => goOn([...moves, { skipped: item?.key ?? "" }]),
    back: last && ("skipped" in last || last.textAfter === sheet.text) ? back : undefined,
    hold: (next, errand) => setHeld({ item: next, errand, text: sheet.text }),
    askAgain: () => goOn([]),
  };
}
