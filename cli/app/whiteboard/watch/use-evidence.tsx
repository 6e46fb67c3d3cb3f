import { type ReactNode, useMemo, useState } from "react";
import {
  type BlockedRun,
  calculateInBudget,
  type ChallengeVerdict,
  readSheet,
  type ReportedFinding,
  type RunOrder,
  testedChallenge,
} from "../../../../graders/designs/index.ts";
import { useWindowEvent } from "../../controls/use-window-event.ts";
import { plainArrows } from "../board/arrow-look.ts";
import { plainBox } from "../board/box-look.ts";
import { useWhiteboard, type Whiteboard } from "../state/whiteboard.ts";
import {
  type EvidencePage,
  keyOf,
  pageOfFinding,
  pageOfLine,
  pagesOfChallenge,
  PEAK_PAGE,
  runPages,
  traitsOf,
} from "./choose-evidence.ts";
import { EvidenceTray, Pager } from "./evidence-tray.tsx";
import type { EvidenceContext, EvidenceView } from "./evidence-view.ts";
import { experimentView } from "./experiment.tsx";
import { incidentView, useIncident } from "./incident-view.tsx";
import { costView, hotKeyView, latencyView } from "./limit-views.tsx";
import { loadView } from "./load-view.tsx";
import { pathView } from "./path-view.tsx";
import { PlayerButtons, type Timeline, usePlayer } from "./player.tsx";
import { replayTimeline, replayView } from "./replay-view.tsx";
import { runTimeline, runView } from "./run-view.tsx";

interface Shown {
  readonly challenge?: ChallengeVerdict | undefined;
  readonly finding?: ReportedFinding | undefined;
  /** The line of a step or a request that kata asks about without a finding. */
  readonly line?: number | undefined;
  readonly isExperiment?: boolean;
  /** The pages to show, which override the other fields. */
  readonly pages?: readonly EvidencePage[] | undefined;
}

export interface Evidence {
  readonly canvas: Pick<EvidenceView, "boxes" | "arrows" | "focus">;
  readonly tray: ReactNode;
  /** The displayed replay, if it is a race, a retry or a crash that the design blocks. */
  readonly blocked?: BlockedRun | undefined;
}

const NARROW = "(width < 1200px)";

/** The evidence for a finding or a challenge: what the tray holds, and how the board looks with it. */
export function useEvidence({ isExperiment = false, pages: given, ...shown }: Shown): Evidence {
  const whiteboard = useWhiteboard();
  const { challenge, finding, line } = isExperiment ? {} : shown;
  const context = useMemo(() => contextOf(whiteboard, finding), [whiteboard, finding]);
  // The failing run that each challenge showed last, so that a fix shows the same order again.
  const [failedOrders, setFailedOrders] = useState<Record<string, RunOrder>>({});
  const failedOrder =
    challenge && challenge.state !== "failed" ? failedOrders[challenge.id] : undefined;
  const pages = useMemo(() => {
    if (given) return given;
    return context ? pagesOf(context, { challenge, line, isExperiment }, failedOrder) : [];
  }, [given, context, challenge, line, isExperiment, failedOrder]);
  const [page, turnTo] = usePage(pages, challenge?.id ?? finding?.check ?? "", context?.finding);
  const failing = page.kind === "run" && page.run.wrong ? page.run : undefined;
  if (failing && JSON.stringify(failing.order) !== JSON.stringify(failedOrders[failing.challenge]))
    setFailedOrders({ ...failedOrders, [failing.challenge]: failing.order });
  const incident = useIncident(page.kind === "incident" ? page.id : undefined);
  const player = usePlayer(
    `${keyOf(page)} ${finding?.rule}`,
    timelineOf(page) ?? incident?.timeline,
  );
  const [isNarrow, setNarrow] = useState(() => matchMedia(NARROW).matches);
  useWindowEvent("resize", () => setNarrow(matchMedia(NARROW).matches));

  // In a mock interview, hide the default page, since it would reveal the peak load before the interviewer asks.
  if (context === undefined || (whiteboard.ui.isRunLocked && pages.length === 0)) {
    const boxes = whiteboard.board.boxes.map((box) => plainBox(whiteboard, box));
    return { canvas: { boxes, arrows: plainArrows(whiteboard) }, tray: null };
  }
  const viewOfPage = (): EvidenceView => {
    switch (page.kind) {
      case "run":
        return runView(context, page, player);
      case "replay":
        return replayView(context, page.replay, player);
      case "incident":
        return incidentView(context, incident, player);
      case "load":
        return isExperiment ? experimentView(context, turnTo) : loadView(context, page);
      case "hotKey":
        return hotKeyView(context, page.use);
      case "latency":
        return latencyView(context, page.route) ?? pathView(context, page.route, challenge);
      case "cost":
        return costView(context, page.maxDollarsPerMonth);
      case "path":
        return pathView(context, page.route, challenge, page.isPassed);
    }
  };
  const view = viewOfPage();
  // A run's table leaves the board little room, even in a wide window.
  const focus = isNarrow || page.kind === "run" ? view.focus : undefined;
  return {
    canvas: { boxes: view.boxes, arrows: view.arrows, focus },
    tray: (
      <EvidenceTray view={view} assumes={finding?.assumes}>
        {player.canPlay && <PlayerButtons player={player} />}
        {pages.length > 1 && <Pager pages={pages} page={page} onTurn={turnTo} />}
      </EvidenceTray>
    ),
    blocked: page.kind === "replay" ? page.blocked : undefined,
  };
}

function timelineOf(page: EvidencePage): Timeline | undefined {
  if (page.kind === "run") return runTimeline(page.run);
  return page.kind === "replay" ? replayTimeline(page.replay) : undefined;
}

function contextOf(
  whiteboard: Whiteboard,
  finding: ReportedFinding | undefined,
): EvidenceContext | undefined {
  const { subject, run } = whiteboard;
  const { calculation } = run ?? {};
  if (calculation === undefined) return undefined;
  if (finding?.assumes === undefined) return { whiteboard, calculation, finding };
  const { assumes, label } = finding;
  return {
    whiteboard,
    calculation: calculateInBudget(subject, calculation.blueprint.assuming([assumes])),
    finding: { ...assumes.breaks, label, assumes },
  };
}

function pagesOf(
  { whiteboard, calculation, finding }: EvidenceContext,
  { challenge, line, isExperiment }: Shown,
  failedOrder: RunOrder | undefined,
): EvidencePage[] {
  const incidents = Object.keys(calculation.blueprint.task.incidents ?? {});
  if (isExperiment)
    return [PEAK_PAGE, ...incidents.map((id) => ({ kind: "incident", id }) as const)];
  const tested = finding?.rule === "scenario-fails" ? testedChallenge(finding.check) : undefined;
  if (tested !== undefined)
    return runPages(whiteboard.subject, readSheet(whiteboard.sheet.text).worksheet, tested);
  const page = finding ? pageOfFinding(calculation, finding) : pageOfLine(calculation, line);
  if (page !== undefined) return [page];
  return challenge ? pagesOfChallenge(whiteboard, calculation, challenge, failedOrder) : [];
}

/** Picks the page most similar to the one last shown for this challenge, so that a fix shows the same test again. */
function usePage(
  pages: readonly EvidencePage[],
  challenge: string,
  finding: ReportedFinding | undefined,
): [EvidencePage, (page: EvidencePage) => void] {
  const [lastShown, setLastShown] = useState<Record<string, readonly string[]>>({});
  const wanted = lastShown[challenge] ?? [];
  const likeness = (page: EvidencePage): number =>
    wanted.filter((it) => traitsOf(page).includes(it)).length;
  const [page = PEAK_PAGE] = pages.toSorted((a, b) => likeness(b) - likeness(a));
  const turnTo = (next: EvidencePage): void =>
    setLastShown({ ...lastShown, [challenge]: traitsOf(next, finding) });
  // Save the page automatically for a finding, or outside a challenge so that an experiment reopens at its controls.
  const isRemembered = finding !== undefined || challenge === "";
  if (isRemembered && traitsOf(page, finding).join() !== wanted.join()) turnTo(page);
  return [page, turnTo];
}
