import { expect, test } from "vitest";
import { renderMarkdown } from "../../../worksheets/render-markdown.ts";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { defaultSubject } from "../../../fixtures/default-subject.ts";
import { loadSystem } from "../../authoring/open/load-system.ts";
import { parseWorksheet } from "../../sheet/document/parse-worksheet.ts";
import { createVariant } from "../../task/variant.ts";
import { findingsOf } from "../advice/findings.ts";
import { calculateSheet } from "../verdict/calculate-sheet.ts";
import { judgeDesign } from "../verdict/judge-design.ts";
import { askAgain } from "./ask-again.ts";

const system = loadSystem(PACKAGE_ROOT, "uber");
const subject = defaultSubject(system);
const request = { audience: "answers", prefix: "decimal", hints: false, katas: [] } as const;
const OURS = renderMarkdown({ ...request, variant: createVariant(system) });

function questionsFor(text: string, rule: string) {
  const sheet = parseWorksheet(text);
  const verdict = judgeDesign(subject, sheet, { skipsIncidents: true });
  const findings = findingsOf(verdict, calculateSheet(subject, sheet), subject.format);
  return findings.filter((it) => it.rule === rule).map((it) => askAgain(subject, text, it));
}

test("a wrong answer is asked for again", () => {
  const text = OURS.replace("call [key=row", "call [key=fresh");
  expect(questionsFor(text, "called-twice")).toMatchObject([{ kind: "choose" }]);
});

test("in an unfinished design, a lost message does not ask again for the key of the charge", () => {
  const text = `${OURS.slice(0, OURS.indexOf("## Boxes"))}## Boxes
| box | kind |
|---|---|
| Client | client |
| API | service |
| DB | sql |
| Queue | queue |
| Worker | worker |
| Stripe | external |

## Requests
### finish
~~~mermaid
sequenceDiagram
  Client->>API: [] finish
  API->>DB: write trips [writePaymentsBy=trips-at-DB, key=same]
  API->>Queue: send
  Queue-)Worker: deliver
  Worker->>Stripe: call [key=row]
~~~`;
  expect(questionsFor(text, "dual-write")).toEqual([undefined]);
});
