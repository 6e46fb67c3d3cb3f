import type { ReactElement } from "react";
import { Link } from "wouter";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { ErrorNotice } from "../../controls/error-notice.tsx";
import { useAction, useData } from "../../data/use-workspace.ts";

export function useReadLessons(): readonly string[] {
  return useData(["read-lessons"], ({ plan }) => plan.readLessons());
}

const STATUS = {
  lesson: ["Finished this lesson? It counts toward your plan.", "You have read this lesson."],
  packLesson: ["Finished this lesson?", "You have read this lesson."],
  section: ["Finished this section? It counts toward your plan.", "You have read this section."],
  page: ["Finished this page?", "You have read this page."],
} as const;

interface Props {
  readonly name: string;
  readonly kind: keyof typeof STATUS;
}

/** Ticks a lesson, a section or a technology's page off in the plan, and then leads back to the plan. */
export function ReadMark({ name, kind }: Props): ReactElement {
  const isRead = useReadLessons().includes(name);
  const toggle = useAction(({ plan }) => plan.markLesson({ name, isRead: !isRead }));
  return (
    <>
      <div className="notice read-mark" data-tone={isRead ? "good" : "strong"}>
        <p role="status">{STATUS[kind][isRead ? 1 : 0]}</p>
        <button
          type="button"
          className={isRead ? "link" : "primary"}
          onClick={() => toggle.mutate()}
        >
          {isRead ? "Mark as unread" : "Mark as read"}
        </button>
        {isRead && (
          <Link className="button primary" href={ADDRESS.today}>
            Back to Today
          </Link>
        )}
      </div>
      <ErrorNotice error={toggle.error} />
    </>
  );
}
