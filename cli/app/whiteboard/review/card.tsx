import { type ReactElement, type ReactNode, useEffect, useId, useRef } from "react";
import type { BoardPlace } from "../../../../graders/designs/index.ts";
import { classNames } from "../../../ui/parts/class-names.ts";
import { IconButton } from "../../controls/icon.tsx";
import { Anchored } from "../canvas/anchored.tsx";
import type { Place } from "../canvas/place.ts";
import { withCode } from "../findings/findings.tsx";

interface Props {
  readonly place?: BoardPlace | undefined;
  /** A quiet line above the title. */
  readonly caption?: string | undefined;
  readonly title: string;
  /** That of its pin. */
  readonly number?: number;
  readonly takesFocus?: boolean;
  readonly onClose?: (() => void) | undefined;
  readonly className?: string | undefined;
  readonly children: ReactNode;
}

/** A card of Review, at its place on the board. */
export function Card(props: Props): ReactElement {
  const {
    place = {},
    caption,
    title,
    number,
    takesFocus = true,
    onClose,
    className,
    children,
  } = props;
  const titleId = useId();
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    const field = heading.current?.parentElement?.querySelector<HTMLElement>("[data-first=true]");
    if (takesFocus) (field ?? heading.current)?.focus({ preventScroll: true });
  }, [takesFocus]);
  return (
    <Anchored
      at={anchorOf(place)}
      className={classNames("review-card", className)}
      aria-labelledby={titleId}
      onKeyDown={({ key }) => key === "Escape" && onClose?.()}
    >
      {onClose && <IconButton icon="remove" label="Close" onClick={onClose} />}
      {caption && <small>{withCode(caption)}</small>}
      <h2 id={titleId} ref={heading} tabIndex={-1} data-number={number}>
        {withCode(title)}
      </h2>
      {children}
    </Anchored>
  );
}

/** A card about a read or a write stands at the caller, so that it covers neither the store nor its row. */
export function anchorOf({ arrow, box, rows }: BoardPlace): Place | undefined {
  if (arrow !== undefined) return rows === undefined ? arrow : { box: arrow.from };
  return box === undefined ? undefined : { box };
}
