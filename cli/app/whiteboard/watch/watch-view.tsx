import { type ReactNode, useState } from "react";
import type { ReportedFinding } from "../../../../graders/designs/index.ts";
import { useWhiteboard, type Whiteboard } from "../state/whiteboard.ts";
import { EventView } from "./event-view.tsx";
import { IncidentView } from "./incident-view.tsx";
import { ReplayView } from "./replay-view.tsx";
import { animationOf } from "./finding-animation.ts";
import type { Heading } from "./watch-frame.tsx";

interface Props {
  readonly finding: ReportedFinding;
  /** The finding's number, headline and sentence, as on its card. */
  readonly number: number;
  readonly headline: string;
  readonly text: string;
  readonly onFix: () => void;
  readonly onClose: () => void;
}

/** Whether a finding has a replay, an incident or an event to show. */
export function canWatch(whiteboard: Whiteboard, finding: ReportedFinding): boolean {
  return animationOf(whiteboard, finding) !== undefined;
}

/** Animates a finding. It has its own canvas, so it replaces the whole stage. */
export function WatchView({ finding, number, headline, text, onFix, onClose }: Props): ReactNode {
  const whiteboard = useWhiteboard();
  const [animation] = useState(() => animationOf(whiteboard, finding));
  const tone = finding.isGate ? "bad" : "warn";
  const heading: Heading = { seal: number, tone, title: headline, text, onClose };
  const shared = { heading, onFix };
  if (animation?.kind === "replay") return <ReplayView {...animation} {...shared} />;
  if (animation?.kind === "incident") return <IncidentView {...animation} {...shared} />;
  return animation && <EventView {...animation} {...shared} finding={finding} />;
}
