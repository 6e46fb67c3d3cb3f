import type { KataHistory } from "../../../graders/records/index.ts";
import type { Progress } from "../../../graders/study/index.ts";
import { staticPage } from "../page/static-page.tsx";
import { PageHeader } from "../parts/page-header.tsx";
import { HistoryReport, MAX_FULL_KATAS } from "./history-report.tsx";
import { ProgressReport } from "./progress-report.tsx";

export function statusHtml(progress: Progress): string {
  const { today, step } = progress;
  return staticPage(
    "kata: my progress",
    <>
      <PageHeader
        title="My progress"
        lead={
          <>
            As of {today}. Next: <code>{step.board ?? step.command}</code>
          </>
        }
      />
      <ProgressReport progress={progress} />
    </>,
  );
}

export function historyHtml(katas: readonly KataHistory[]): string {
  return staticPage(
    "My katas over time",
    <>
      <PageHeader title="My katas over time" />
      <HistoryReport katas={katas} />
      {katas.length > MAX_FULL_KATAS && (
        <p>
          To see another kata in full: <code>{"kata history <slug> --html <file>"}</code>
        </p>
      )}
    </>,
  );
}
