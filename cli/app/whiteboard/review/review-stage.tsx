import { type ReactElement, useState } from "react";
import {
  type Agenda,
  type Failure,
  findBox,
  idleBoxes,
  readSheet,
  type BoardPlace,
} from "../../../../graders/designs/index.ts";
import { Icon } from "../../controls/icon.tsx";
import { Canvas } from "../canvas/canvas.tsx";
import { Pin } from "../canvas/pin.tsx";
import { withCode } from "../findings/findings.tsx";
import { Dock } from "../frame/dock.tsx";
import { TRAY_PX } from "../frame/tray.tsx";
import type { Run } from "../state/run-sheet.ts";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { ExperimentView } from "../watch/experiment-view.tsx";
import { isFixableByPolicy } from "../watch/remedies.ts";
import { WatchView } from "../watch/watch-view.tsx";
import { AnswersCard } from "./answers-card.tsx";
import { BoxCard } from "./box-card.tsx";
import { Card } from "./card.tsx";
import { EndTray } from "./end-tray.tsx";
import { FailureCard, FailurePins } from "./failure-card.tsx";
import { OpenCard } from "./open-card.tsx";
import { reviewLooks } from "./review-looks.ts";
import { SheetResult } from "./sheet-result.tsx";
import { useAgenda } from "./use-agenda.ts";
import { useAsking } from "./use-asking.ts";
import { useFix } from "./use-fix.ts";
import { useFixed } from "./use-fixed.ts";

/** What the user has opened in place of the pinned failures. */
type Aside = "answers" | "points" | "end" | "experiments";

/** Questions, then the worst failures, then the end. In a round, it only asks. */
export function ReviewStage(): ReactElement {
  const whiteboard = useWhiteboard();
  const { board, ui, run, outcome, sheet } = whiteboard;
  const dispatch = useDispatch();
  const agenda = useAgenda();
  const asking = useAsking(agenda.open);
  const fix = useFix(asking);
  const [aside, setAside] = useState<Aside>();
  // It is held, since the user may try a remedy while they watch, which ends the failure.
  const [watched, setWatched] = useState<{ failure: Failure; number: number }>();
  const [chosen, choose] = useState(0);

  const box = run && findBox(board, ui.box);
  const isClear = box === undefined && aside === undefined;
  const item = isClear ? asking.item : undefined;
  const pinned = isClear && item === undefined ? agenda.pinned : [];
  const isSettled = asking.item === undefined && agenda.pinned.length === 0;
  const isEnd = run !== undefined && box === undefined && (aside === "end" || isSettled);
  const { fixed, news } = useFixed(agenda, pinned.length > 0);
  const ticked = isEnd ? [...new Set(fixed.flatMap((it) => it.box ?? []))] : [];
  const current = chosen < pinned.length ? chosen : 0;
  const blueprint = pinned.length > 0 ? run?.calculation?.blueprint : undefined;
  const idle = blueprint ? idleBoxes(blueprint, readSheet(sheet.text).worksheet, pinned) : [];

  const show = (next: Aside | undefined): void => {
    dispatch.deselectBox();
    setAside(next);
  };
  const close = (): void => show(undefined);
  const watch = (failure: Failure): void =>
    setWatched({ failure, number: pinned.indexOf(failure) + 1 });

  if (aside === "experiments") return <ExperimentView onClose={close} />;
  if (watched !== undefined) {
    const { failure, number } = watched;
    return (
      <WatchView
        finding={failure.finding}
        number={number}
        headline={failure.headline}
        text={failure.sentence}
        onFix={() => {
          setWatched(undefined);
          fix(failure);
        }}
        onClose={() => setWatched(undefined)}
      />
    );
  }

  const opener = (target: Aside, label: string): ReactElement => (
    <button
      type="button"
      aria-pressed={aside === target}
      onClick={() => show(aside === target ? undefined : target)}
    >
      {label}
    </button>
  );
  const back = item === undefined && asking.back && (
    <button type="button" onClick={asking.back}>
      Back
    </button>
  );
  return (
    <Canvas
      {...reviewLooks(whiteboard, item, pinned, idle)}
      {...(isEnd ? { bottomPx: TRAY_PX } : phoneView((item ?? pinned[current])?.place))}
      onBoxClick={(name) => {
        if (run === undefined) return;
        setAside(undefined);
        dispatch.selectBox(name);
      }}
      onPaneClick={close}
    >
      {item && <OpenCard key={item.key} item={item} asking={asking} />}
      <FailurePins failures={pinned} />
      {pinned.map((failure, at) => (
        <FailureCard
          key={`${failure.key} ${failure.place.box}`}
          failure={failure}
          idleBox={idle.findLast((it) => it.failure === failure)}
          isCurrent={at === current}
          number={at + 1}
          onWatch={() => watch(failure)}
          // The switches of an incident are its question.
          onFix={() => (isFixableByPolicy(whiteboard, failure.finding) ? watch : fix)(failure)}
        />
      ))}
      {box && <BoxCard key={box.name} box={box} failures={agenda.failures} />}
      {aside === "answers" && (
        <AnswersCard
          onClose={close}
          onPick={(picked) => {
            close();
            asking.hold(picked);
          }}
        />
      )}
      {aside === "points" && (
        <Card title="Points" className="review-wide" onClose={close}>
          <SheetResult />
        </Card>
      )}
      {ticked.map((name) => (
        <Pin key={name} at={{ box: name }} tone="good">
          <Icon name="check" />
        </Pin>
      ))}
      {isEnd &&
        agenda.uncheckedBoxes.map(
          (name) =>
            !ticked.includes(name) && (
              <Pin key={name} at={{ box: name }}>
                ?
              </Pin>
            ),
        )}
      {isEnd ? (
        <EndTray
          agenda={agenda}
          fixed={[...new Set(fixed.map(({ headline }) => headline))]}
          asking={asking}
          onClose={close}
        >
          {back}
          {opener("answers", "Answers")}
          {opener("experiments", "Try to break it")}
          {opener("points", "Points")}
        </EndTray>
      ) : (
        <Dock
          label="Review"
          prompt={
            <>
              {news && <b className="review-news">{withCode(news)} </b>}
              {item === undefined && promptOf(run, agenda)}
            </>
          }
        >
          {pinned.length > 1 &&
            pinned.map(({ headline }, at) => (
              <button
                key={at}
                type="button"
                className="review-pick"
                aria-label={headline}
                aria-pressed={at === current}
                onClick={() => choose(at)}
              >
                {at + 1}
              </button>
            ))}
          {back}
          {opener("answers", "Answers")}
          {item === undefined && outcome && opener("experiments", "Try to break it")}
          {run && item === undefined && opener("end", "Summary")}
        </Dock>
      )}
    </Canvas>
  );
}

/** On a phone, a card lies along the bottom, and the board above it shows only the card's place. */
function phoneView(place: BoardPlace | undefined): { focus?: string[]; bottomPx?: number } {
  if (place === undefined || !matchMedia("(width < 40rem)").matches) return {};
  const focus = [place.box, place.arrow?.from].filter((name) => name !== undefined);
  return { focus, bottomPx: innerHeight / 2 };
}

function promptOf(run: Run | undefined, { hasWaiting }: Agenda): string {
  if (run === undefined) return "Nothing else to answer for now.";
  if (hasWaiting) return "More questions follow after a fix.";
  const { hasLoad = false, sizedByKata = [] } = run.report.design ?? {};
  if (!hasLoad) return "";
  return sizedByKata.length > 0 ? "Peak load, with kata's sizes" : "Peak load";
}
