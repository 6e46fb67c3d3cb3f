import { expect, test } from "vitest";
import { writeFindings } from "../../../fixtures/write-findings.ts";

const VALUES: [string, string][] = [
  ["write trips [key=caller]", "write trips [key=caller, set=status:requested]"],
  ["write trips []", "write trips [mode=update, set=status:accepted]"],
  ["write trips + ", "write trips [mode=update, set=status:ended] + "],
  ["read trips [state=pending]", "read trips"],
];
const POLL = "Matcher->>Trips DB: read trips [where=status:riding]";

test.for<[string, string, boolean]>([
  ["closes those trips", "write trips [set=status:abandoned, where=status:riding]", false],
  ["offers those trips", "write assignments [guard=state]", true],
])("a job selects a status that no step sets, and %s", ([, work, isFault]) => {
  const last = "Map service->>Geo index: write surge";
  const job = `${last}\nend\nloop every 10m\n${POLL}\nMatcher->>Trips DB: ${work}`;
  const findings = writeFindings("uber", [...VALUES, [last, job]]);
  expect(findings.some((it) => it.startsWith("job-selects-unwritten-value"))).toBe(isFault);
});
