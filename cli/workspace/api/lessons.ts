import type { MarkdownDocument } from "../../ui/markdown/markdown-document.ts";
import type { Operation } from "./operation.ts";

export interface LessonSummary {
  readonly name: string;
  readonly title: string;
  readonly minutes: number;
  /** The headings that say what it teaches. */
  readonly topics: readonly string[];
}

export interface LessonSection {
  /** The anchor of its heading. */
  readonly id: string;
  readonly title: string;
  /** Such as `caching/stale`, if the plan gives this section to read by itself. */
  readonly planName: string | undefined;
  readonly document: MarkdownDocument;
}

export interface WholeLesson extends LessonSummary {
  readonly introduction: MarkdownDocument;
  readonly sections: readonly LessonSection[];
  /** The chapter's core katas. */
  readonly katas: readonly {
    readonly slug: string;
    readonly title: string;
    readonly minutes: number;
  }[];
  readonly next: LessonSummary | undefined;
}

/** A section or an introduction, as plain text. */
export interface Passage {
  readonly address: string;
  readonly lesson: string;
  readonly heading: string;
  readonly text: string;
}

export interface LessonsApi {
  /** In the plan's order. */
  readonly list: Operation<void, readonly LessonSummary[]>;
  /** Null if there is no such lesson. */
  readonly read: Operation<{ readonly name: string }, WholeLesson | null>;
  /** All that a search looks through. */
  readonly passages: Operation<void, readonly Passage[]>;
}
