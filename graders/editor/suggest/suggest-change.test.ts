import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { defaultSubject } from "../../fixtures/default-subject.ts";
import { gradeWorksheet } from "../../worksheets/grade-worksheet.ts";
import { renderMarkdown } from "../../worksheets/render-markdown.ts";
import { loadSystem } from "../../designs/authoring/open/load-system.ts";
import { addBox } from "../edit/edit-boxes.ts";
import { skipEstimates } from "../../designs/syntax/board/edit-front-matter.ts";
import { writeTable } from "../../designs/syntax/board/edit-tables.ts";
import { readSheet } from "../../designs/syntax/board/read-board.ts";
import { createVariant } from "../../designs/problem/variant.ts";
import { findingsOf } from "../../designs/advice/findings.ts";
import { calculateSheet } from "../../designs/judge/verdict/calculate-sheet.ts";
import { agendaOf } from "../../designs/advice/agenda/agenda.ts";
import { suggestChange } from "./suggest-change.ts";

const MAX_CHANGES = 15;

test.for([
  {
    slug: "url-shortener",
    table: "urls(id pk, short_code, long_url)",
    requests: [["write urls"], ["read urls", "write clicks"]],
    technique: "cache-aside",
    kept: /urls\(short_code pk, long_url/,
  },
  {
    slug: "twitter",
    table: "posts(id pk, user_id, text)",
    requests: [
      ["write posts"],
      ["write followers"],
      ["read followers", "read posts"],
      ["read posts"],
      ["write images"],
      ["read images"],
    ],
    technique: "object storage",
    kept: /posts by user_id, followers by userID[^]*write attempts .*the client's idempotency key.*\n.*write posts /,
  },
  {
    slug: "ticket-booking",
    table: "tickets(event_id pk, seat_id pk, state)",
    requests: [[], [], [], ["read tickets"], ["write tickets"], ["write tickets"]],
    technique: "conditional write",
    kept: /start: tickets\(state = 'free', [^]*update tickets set state = 'held', .* where event_id = :eventId/,
  },
])(
  "suggestions lead a first $slug to a pass, in the user's names",
  ({ slug, table, requests, technique, kept }) => {
    const system = loadSystem(PACKAGE_ROOT, slug);
    const subject = defaultSubject(system);
    const blank = renderMarkdown({
      variant: createVariant(system),
      audience: "candidate",
      prefix: "decimal",
      hints: false,
      katas: [],
    });
    let text = addBox(addBox(skipEstimates(blank), "Server", "service"), "DB", "sql");
    text = writeTable(text, undefined, table)!.text;
    for (const steps of requests) {
      const lines = ["Client->>Server: request", ...steps.map((it) => `Server->>DB: ${it}`)];
      const body = steps.length > 0 ? lines.join("\n") : "%% not drawn";
      text = text.replace(/(?<=sequenceDiagram\n)(?=```)/, `${body}\n`);
    }
    const ideas = [];
    while (ideas.length < MAX_CHANGES) {
      const sheet = readSheet(text).worksheet;
      const report = gradeWorksheet(system, sheet, { threshold: 60 });
      if (report.reached) break;
      const calculation = calculateSheet(subject, sheet);
      const findings = findingsOf(report.design!, calculation);
      const [item] = agendaOf(subject, report, calculation, findings).flatMap(({ items }) => items);
      const change = suggestChange(subject, text, item!);
      expect(change, item?.says.rule).toBeDefined();
      ideas.push(change!.technique?.name);
      text = change!.changedSheet;
    }
    expect(ideas.length).toBeLessThan(MAX_CHANGES);
    expect(ideas).toContain(technique);
    expect(text).toMatch(kept);
  },
);
