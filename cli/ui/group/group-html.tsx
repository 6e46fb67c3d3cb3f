import type { GroupComparison } from "../../../graders/study/index.ts";
import { staticPage } from "../page/static-page.tsx";
import { PageHeader } from "../parts/page-header.tsx";
import { GroupReport } from "./group-report.tsx";

export function groupHtml(comparison: GroupComparison): string {
  return staticPage(
    "Our kata group",
    <>
      <PageHeader title="Our kata group" />
      <GroupReport comparison={comparison} />
    </>,
  );
}
