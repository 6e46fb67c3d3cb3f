import { type ReactElement, useMemo, useRef, useState } from "react";
import {
  type Comparison,
  mapPair,
  type Pair,
  readBoard,
  type Side,
} from "../../../../../graders/designs/index.ts";
import { Card } from "../../../../ui/parts/card.tsx";
import type { PageData } from "../../../../ui/worksheet/page-data.ts";
import { BoardViewer } from "../../../whiteboard/viewer/board-viewer.tsx";
import { GapNotice } from "./gap-notice.tsx";
import { TopicCounts, TopicSections } from "./topic-sections.tsx";
import { topicsOf } from "./topics-of.ts";

interface Props {
  readonly page: PageData;
  /** Where the first design is edited. Undefined if it can no longer change. */
  readonly boardAddress: string | undefined;
  /** The user's sheet, and the other. */
  readonly texts: Pair<string>;
  /** The owner of the other design, unless it is ours. */
  readonly otherName?: string;
  readonly comparison: Comparison;
}

/** Both boards, showing the same request, and what differs between them. */
export function SideBySide({
  page,
  boardAddress,
  texts,
  otherName,
  comparison,
}: Props): ReactElement {
  const names = ["Your design", otherName ?? "Our design"] as const;
  const topics = useMemo(() => topicsOf(comparison), [comparison]);
  const drawn = mapPair(texts, (text) =>
    readBoard(text).diagrams.filter(({ steps }) => steps.length > 0),
  );
  const find = (side: Side, id: string | undefined) => drawn[side].find((it) => it.id === id);
  const [shown, setShown] = useState((): Pair<string | undefined> => {
    const differing = topics.find((it) => it.standing !== "same" && find(0, it.request));
    const id = differing?.request ?? drawn[0].find(({ isJob }) => !isJob)?.id;
    return [id, id];
  });
  const show = (side: Side, id: string | undefined): void => {
    // Jobs are numbered within each design, so the other design's job of that number is unrelated.
    const other = find(side, id)?.isJob === true ? undefined : id;
    setShown(side === 0 ? [id, other] : [other, id]);
  };
  const boards = useRef<HTMLDivElement>(null);
  return (
    <>
      <GapNotice boardAddress={boardAddress} gaps={comparison.gaps[0]} />
      <TopicCounts topics={topics} />
      <div className="sides boards" ref={boards}>
        {([0, 1] as const).map((side) => (
          <section key={side}>
            <h2>
              <bdi>{names[side]}</bdi>{" "}
              {shown[side] !== undefined && find(side, shown[side]) === undefined && (
                <small className="soft">
                  It has no <code>{shown[side]}</code> yet, so all of it is shown.
                </small>
              )}
            </h2>
            <Card padding="flush">
              <BoardViewer
                page={page}
                text={texts[side]}
                label={names[side]}
                shown={shown[side]}
                onShow={(id) => show(side, id)}
              />
            </Card>
          </section>
        ))}
      </div>
      <TopicSections
        topics={topics}
        otherName={otherName ?? "Ours"}
        onShow={(request) => {
          show(0, request);
          boards.current?.scrollIntoView();
        }}
      />
    </>
  );
}
