import type { GroupComparison } from "../../../graders/study/index.ts";
import { staticPage } from "../page/static-page.tsx";
import { GroupReport } from "./group-report.tsx";

export function groupHtml(comparison: GroupComparison): string {
  return staticPage(
    "Our kata group",
    <>
      <h1>Our kata group</h1>
      <GroupReport comparison={comparison} />
    </>,
  );
}
