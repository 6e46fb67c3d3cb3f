import { useMemo } from "react";
import {
  judgeLevel,
  type LevelVerdict,
  type ReportedFinding,
  rerunOn,
  scenarioRunsOf,
  type Subject,
  testedChallenge,
  type WalkThroughStage,
} from "../../../../../graders/designs/index.ts";
import { useWhiteboard } from "../../../whiteboard/state/whiteboard.ts";
import {
  type EvidencePage,
  hotKeyPages,
  measuredPages,
  pageOfFinding,
  runPages,
} from "../../../whiteboard/watch/choose-evidence.ts";
import { type Evidence, useEvidence } from "../../../whiteboard/watch/use-evidence.tsx";

/**
 * The evidence to show in a level: its first remaining failure, or else the originally failing test, rerun on the
 * learner's design.
 */
export function useLevelEvidence(stage: WalkThroughStage, verdict: LevelVerdict): Evidence {
  const { subject } = useWhiteboard();
  const { findings, items } = verdict;
  const finding = items[0]?.findings[0] ?? findings[0];
  const pages = useMemo((): EvidencePage[] | undefined => {
    const { calculation } = verdict;
    const route = calculation.blueprint.route(stage.design.diagram);
    const path = route && [{ kind: "path", id: "", route, isPassed: verdict.isSolved } as const];
    const runs = levelRuns(stage, subject, verdict, finding);
    if (runs.length > 0) return runs;
    if (finding === undefined) {
      const rerun = rerunOf(stage, subject, verdict);
      return rerun ? [rerun] : path;
    }
    // If the finding has no evidence page, shows the request's path. The default, the peak load, would have only
    // green gauges.
    return (finding.assumes ?? pageOfFinding(calculation, finding)) ? undefined : path;
  }, [finding, stage, subject, verdict]);
  const evidence = useEvidence({ finding, pages });
  // Hides the gauge of a box that is strained but has no finding, since a later stage deals with that box.
  const { boxes, arrows } = evidence.canvas;
  const later = boxes
    .filter(
      ({ name, gauge }) =>
        gauge && gauge.level !== "calm" && findings.every(({ box }) => box !== name),
    )
    .map(({ name }) => name);
  const canvas: Evidence["canvas"] = {
    boxes: boxes.map((it) => ({
      ...it,
      isDimmed: false,
      gauge: later.includes(it.name) ? undefined : it.gauge,
    })),
    arrows: arrows.map((it) => (later.includes(it.to) ? { ...it, state: "plain" } : it)),
    focus: pages?.[0]?.kind === "run" ? evidence.canvas.focus : undefined,
  };
  return { ...evidence, canvas };
}

/** The runs that fail with a finding. Without one, the passing runs, first in the order that failed at the start. */
function levelRuns(
  { design, level }: WalkThroughStage,
  subject: Subject,
  { whole }: LevelVerdict,
  finding: ReportedFinding | undefined,
): EvidencePage[] {
  const tested = testedChallenge((finding ?? design.findings[0])?.check ?? "");
  if (tested === undefined || level === undefined) return [];
  if (finding !== undefined) return runPages(subject, whole.worksheet, tested);
  const [failed] = scenarioRunsOf(
    subject,
    judgeLevel(subject, level, level.sheet).whole.worksheet,
    tested,
  );
  return runPages(subject, whole.worksheet, tested, failed?.order);
}

function rerunOf(
  { design, level }: WalkThroughStage,
  subject: Subject,
  verdict: LevelVerdict,
): EvidencePage | undefined {
  const { calculation } = verdict;
  // Replays only once the main goal is met. A replay trusts each step's claims, so it could show an incomplete fix
  // as working.
  const isMet = verdict.goals[0]?.isMet === true;
  // A stage without a finding is about cost, so `check` defaults to "cost".
  const { check = "cost", box: broken, params } = design.findings[0] ?? {};
  const box = calculation.blueprint.steps.find(({ to }) => to.name === broken)?.to.name;
  const requests = [design.diagram];
  if (check === "cost")
    return { kind: "cost", id: "", maxDollarsPerMonth: level?.maxDollarsPerMonth };
  if (design.incident !== undefined) return { kind: "incident", id: design.incident };
  const data = params && "data" in params ? [String(params.data)] : undefined;
  const [hotKey] = check === "hotKey" ? hotKeyPages(calculation, requests, data) : [];
  if (hotKey?.kind === "hotKey") return hotKey;
  if (["peak", "hotKey", "shardKeys"].includes(check))
    return { kind: "load", id: check, scenario: design.scenario, requests, box };
  const [measured] = measuredPages(calculation, check, requests);
  if (measured !== undefined) return measured;
  const blocked = level && isMet ? rerunOn(subject, level, verdict) : undefined;
  return blocked && { kind: "replay", id: check, replay: blocked, blocked };
}
