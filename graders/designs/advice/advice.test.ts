import { describe, expect, test } from "vitest";
import { gradeWorksheet } from "../../worksheets/grade-worksheet.ts";
import { renderMarkdown } from "../../worksheets/render-markdown.ts";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { defaultSubject } from "../../fixtures/default-subject.ts";
import { SAMPLED_SYSTEMS } from "../../fixtures/sampled-systems.ts";
import { loadSystem } from "../authoring/open/load-system.ts";
import { mainBoxes } from "../calculate/main-boxes.ts";
import { calculate } from "../calculate/calculation.ts";
import type { Audience } from "../render/render-sheet.ts";
import { parseWorksheet } from "../syntax/document/parse-worksheet.ts";
import { createVariant } from "../problem/variant.ts";
import { blueprintFor } from "../judge/verdict/blueprint-for.ts";
import { findingsOf, type ReportedFinding } from "./findings.ts";
import { leftToDo } from "./left-to-do.ts";
import { isAboutSize } from "./is-about-size.ts";
import { notationFinder } from "./notation/find-notation.ts";
import { sizeArithmetic } from "./size-arithmetic.ts";
import { withEdits } from "../model/open-question.ts";
import { needsOf, undrawnSteps } from "./request-needs.ts";
import { resizeBox } from "./resize-box.ts";

function open(slug: string) {
  const system = loadSystem(PACKAGE_ROOT, slug);
  const subject = defaultSubject(system);
  const render = (audience: Audience): string =>
    renderMarkdown({
      variant: createVariant(system),
      audience,
      prefix: "decimal",
      hints: false,
      katas: [],
    });
  const look = (text: string) => {
    const sheet = parseWorksheet(text);
    const report = gradeWorksheet(system, sheet, { threshold: 60 });
    const calculation = calculate(blueprintFor(subject, sheet));
    const { blueprint } = calculation;
    const findings = findingsOf(report.design!, calculation);
    return {
      calculation,
      findings,
      toDo: leftToDo(report, blueprint, findings),
      // The first to-do that is not about estimates.
      move: leftToDo(report, blueprint, findings).find(({ kind }) => kind !== "estimate"),
      fixed: (finding: ReportedFinding): string => {
        const { notation, replacesLines } = notationFinder(subject, sheet)(finding)!;
        return withEdits(
          text,
          replacesLines.map((line, at) => ({ line, text: at > 0 ? "" : notation.join("\n") })),
        );
      },
    };
  };
  return { subject, look, blank: render("candidate"), answer: render("answers") };
}

describe.each(SAMPLED_SYSTEMS)("%s", (slug) => {
  const {
    subject: { task },
    look,
    blank,
    answer,
  } = open(slug);

  test("a blank sheet has no finding, and our answer has every step that is called for", () => {
    expect(look(blank)).toMatchObject({ findings: [], move: { kind: "addBoxes" } });
    const { blueprint } = look(answer).calculation;
    expect(
      Object.keys(task.requests).flatMap((id) => undrawnSteps(needsOf(task, id, blueprint))),
    ).toEqual([]);
  });

  test("the remedies lead from a box with one machine to a pass", () => {
    // One machine is enough for some boxes, such as a small cache whose data may be lost.
    let now = mainBoxes(look(answer).calculation)
      .values()
      .map((box) => look(resizeBox(answer, box, { shards: 1, copies: 1 })))
      .find(({ move }) => move !== undefined)!;
    expect(now.move?.kind).toBe("settle");
    for (let left = 4; left > 0 && now.move?.kind === "settle"; left -= 1) {
      const { finding } = now.move;
      now = look(now.fixed(finding));
      expect(now.findings.map(({ check, box }) => [check, box])).not.toContainEqual([
        finding.check,
        finding.box,
      ]);
    }
    expect(now.toDo).toEqual([]);
  });
});

describe("on the way to Twitter", () => {
  const { look, blank, answer } = open("twitter");
  const posting = (steps: string): string =>
    blank
      .replace(/^\| Client .*/m, "$&\n| API | service | 1 | | | |\n| DB | sql | | | | |")
      .replace("sequenceDiagram\n```", `sequenceDiagram\n${steps}\n\`\`\``);

  test("one arrow can overload a box, and the rest of its request is no failure", () => {
    const { move, findings } = look(posting("Client->>API: post"));
    expect(move).toMatchObject({
      kind: "draw",
      request: "post",
      steps: ["write tweets"],
    });
    expect(findings.map((it) => [it.box, it.check])).toEqual([
      ["API", "peak"],
      ["API", "machine"],
    ]);
  });

  test("a size that a hot key decides is explained by that key", () => {
    const shortener = open("url-shortener");
    const [service] = mainBoxes(shortener.look(shortener.answer).calculation).filter(
      ({ kind }) => kind === "service",
    );
    const { findings } = shortener.look(
      resizeBox(shortener.answer, service!, { shards: 1, copies: 6 }),
    );
    const finding = findings.find(({ rule }) => rule === "overloaded-by-hot-key")!;
    expect(isAboutSize(finding)).toBe(true);
    const unsized = shortener.look(resizeBox(shortener.answer, service!, undefined));
    expect(
      Object.fromEntries(sizeArithmetic(unsized.calculation, service!.name))["A hot key"],
    ).toMatch(/^1\d\d,000 requests\/s ÷ 5,000 per machine = 2\d/);
  });

  test("a finding marks the box that it names, not the one that its arrow points at", () => {
    expect(look(posting("DB-)API: relay")).findings[0]).toMatchObject({
      rule: "starts-inside",
      box: "DB",
    });
  });

  test("a message that a crash can lose is repaired with a change stream", () => {
    const { findings, fixed } = look(
      answer.replace(/Tweets DB-\)Kafka.*/, "Tweet service->>Kafka: send [ack=stored]"),
    );
    expect(findings[0]?.check).toBe("crash");
    expect(look(fixed(findings[0]!)).toDo).toEqual([]);
  });

  test("an early acknowledgment is put off", () => {
    const { findings, fixed } = look(answer.replace("deliver [ack=after]", "deliver [ack=before]"));
    expect(look(fixed(findings[0]!)).toDo).toEqual([]);
  });

  test("feeds that nobody writes lead to the request that should", () => {
    expect(look(answer.replace(/.*Feed cache: write feeds.*/, "")).move).toMatchObject({
      kind: "draw",
      request: "post",
      steps: ["write feeds"],
    });
  });

  test("a design that holds up leads on to the parts that are missing", () => {
    expect(look(answer.replace(/^\| `\w+(?:Rps|Cache)` .*\n/gm, "")).move).toMatchObject({
      kind: "fillIn",
      part: "estimates",
    });
  });
});

test("the question what a name holds comes before the requests that it may finish", () => {
  const { look, answer } = open("ad-click-aggregation");
  const renamed = answer
    .replaceAll("read counts", "read stuff + read things")
    .replaceAll("write counts", "write stuff + write things");
  const { toDo } = look(renamed);
  expect(toDo.length).toBeGreaterThan(1);
  expect(toDo[0]?.says.rule).toBe("ask-data");
});
