import type { ReactElement, ReactNode } from "react";
import { Icon } from "../../controls/icon.tsx";
import type { BoxFigure, BoxLook } from "./box-look.ts";
import { Drawer } from "./drawer.tsx";
import { MARKS } from "./marks.ts";

/** All that is written on a box, and below it. */
export function BoxFace({ look }: { readonly look: BoxLook }): ReactElement {
  const { figures, rate, events, mark } = look;
  return (
    <>
      <span className="fill" style={{ backgroundSize: `${look.fillPercent}% 100%` }} />
      <span className="name" translate="no">
        {look.name}
      </span>
      <span className="size">
        <Icon name={look.kind} />
        {events.length > 0 ? (
          <span className="events">{events.join(", ")}</span>
        ) : (
          <span>
            {look.sizeText}
            {look.isSizedByKata && <abbr title="sized by kata">*</abbr>}
          </span>
        )}
      </span>
      {look.isDown && <span className="use">down</span>}
      {figures !== undefined && (
        <span className="use">
          <Figure figure={figures.load} /> <Figure figure={figures.data} />
        </span>
      )}
      {rate !== undefined && (
        <span className="use" title="requests a second">
          {rate}/s
        </span>
      )}
      <Drawer lines={look.drawer} />
      {mark !== undefined && (
        <span
          className={`flag ${mark}`}
          role="img"
          aria-label={MARKS[mark].label}
          title={MARKS[mark].label}
        >
          {MARKS[mark].sign}
        </span>
      )}
    </>
  );
}

function Figure({ figure }: { readonly figure: BoxFigure | undefined }): ReactNode {
  return figure && <span className={figure.isLimit ? undefined : "slack"}>{figure.text}</span>;
}
