import type { ReactNode } from "react";
import type { Calculation, ReportedFinding } from "../../../../graders/designs/index.ts";
import type { Tone } from "../../../ui/parts/tone.ts";
import type { ArrowLook } from "../board/arrow-look.ts";
import type { BoxLook } from "../board/box-look.ts";
import type { Whiteboard } from "../state/whiteboard.ts";

/**
 * The input for rendering an evidence page. If the finding depends on an assumption, `calculation` includes that
 * assumption, and `finding` is the failure that it causes.
 */
export interface EvidenceContext {
  readonly whiteboard: Whiteboard;
  readonly calculation: Calculation;
  readonly finding: ReportedFinding | undefined;
}

/** What the board and the tray show for a page of evidence. */
export interface EvidenceView {
  readonly boxes: readonly BoxLook[];
  readonly arrows: readonly ArrowLook[];
  /** The boxes to zoom in on if the board has little room. */
  readonly focus?: readonly string[] | undefined;
  readonly tone?: Tone | undefined;
  /** The outcome in a few words, such as "Race condition". */
  readonly title: string;
  readonly sentence: string;
  /** A short note at the end of the heading. */
  readonly aside?: string;
  readonly body: ReactNode;
}
