import type { ReactElement } from "react";
import { Link } from "wouter";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { ErrorNotice } from "../../controls/error-notice.tsx";
import { useAction, useData } from "../../data/use-workspace.ts";

export function useReadLessons(): readonly string[] {
  return useData(["read-lessons"], ({ plan }) => plan.readLessons());
}

interface Props {
  readonly name: string;
  readonly kind: "lesson" | "section";
}

/** Ticks a lesson or a section off in the plan, and then leads back to the plan. */
export function ReadMark({ name, kind }: Props): ReactElement {
  const isRead = useReadLessons().includes(name);
  const toggle = useAction(({ plan }) => plan.markLesson({ name, isRead: !isRead }));
  return (
    <>
      <div className="notice read-mark" data-tone={isRead ? "good" : "strong"}>
        <p role="status">
          {isRead
            ? `You have read this ${kind}.`
            : `Finished this ${kind}? It counts toward your plan.`}
        </p>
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
