import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { challengesWithBases } from "../../../fixtures/challenges-with-bases.ts";
import { editedSheet } from "../../../fixtures/design-sheet.ts";
import { loadSystem } from "../../authoring/open/load-system.ts";
import { judgeDesign } from "../verdict/judge-design.ts";

/** What candidates usually leave out, as a change to our answer. No step or column may confess the mistake. */
interface Mistake {
  readonly challenge: string;
  readonly mistake: string;
  /** A file in the problem's `wrong-designs`, without its extension. */
  readonly wrongDesign?: string;
  /** Each replaces the first such text in `answer.md`, or else in our tables or operations. */
  readonly edits?: readonly [from: string, to: string][];
}

const PROBLEMS = [
  "url-shortener",
  "twitter",
  "uber",
  "whatsapp",
  "netflix",
  "ticket-booking",
  "payments",
  "rate-limiter",
  "ad-click-aggregation",
  "notification-service",
];

describe.each(PROBLEMS)("%s", (slug) => {
  const file = join(PACKAGE_ROOT, `graders/fixtures/textbook-mistakes/${slug}.json`);
  const mistakes: Mistake[] = JSON.parse(readFileSync(file, "utf8"));

  test("each challenge has a textbook mistake", () => {
    const { challenges = [] } = loadSystem(PACKAGE_ROOT, slug).design!;
    expect(new Set(mistakes.map(({ challenge }) => challenge))).toEqual(
      new Set(challenges.map(({ id }) => id)),
    );
  });

  test.for(mistakes)("$challenge gets no green check with $mistake", (mistake) => {
    const { challenge, wrongDesign, edits = [] } = mistake;
    const edited = editedSheet(slug, { wrongDesign, edits }, 5);
    const { challenges, checks } = judgeDesign(edited.subject, edited.sheet);
    // An unreadable design would get no green check for the wrong reason.
    const rules = checks.flatMap(({ faults }) => faults).map(({ rule }) => rule);
    expect(rules).not.toContain("steps-unconfirmed");
    const { state } = challenges.find(({ id }) => id === challenge)!;
    const outcome = state === "passed" ? challengesWithBases(edited)[challenge]!.basis : state;
    expect(outcome).toBeOneOf(["failed", "needs-answer", "not-checked", "drawn"]);
  });
});
