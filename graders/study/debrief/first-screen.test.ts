import { expect, test } from "vitest";
import { loadSystem } from "../../designs/authoring/open/load-system.ts";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { sheetWith } from "../../fixtures/played-round.ts";
import { debriefFor, itemsOf, withEvents } from "../../fixtures/logged-round.ts";
import { SHORTENER, shortenerSheet } from "../../fixtures/round-sheets.ts";
import { newSession } from "../../fixtures/typed-session.ts";
import { gradeSheet } from "../../rounds/design/grade-round.ts";
import type { UntimedEvent } from "../../rounds/design/session-event.ts";

const SOUND = shortenerSheet();
const ONE_COPY = shortenerSheet({ copies: "1" });

function posed(topic: "weakness" | "talk"): UntimedEvent {
  const words = { ask: "?", boxes: [], hint: "", worked: "Keep copies." };
  return {
    kind: "probe",
    probe: { key: "entry.machineDies", entry: "machineDies", topic, ...words },
  };
}

function debriefAfter(first: string, ...events: UntimedEvent[]) {
  const session = newSession({ level: "staff" }, SHORTENER);
  return debriefFor(
    withEvents([{ kind: "snapshot", of: "first", text: first }, ...events], session),
    SOUND,
  );
}

test("a flaw that was fixed after a question is to work on, and explains the missed level", () => {
  const { headline, design, workOn } = debriefAfter(ONE_COPY, posed("weakness"));
  expect(headline).toBe(
    "Your drawing meets the senior bar, not yet staff. Nobody has judged what you said.",
  );
  expect(design.text).toContain(
    `This is your final design. Your first design got ${design.firstCount}.`,
  );
  expect(workOn).toMatchObject([
    { label: "Fixed after a question", text: expect.stringMatching(/^At first: .*MySQL/) },
  ]);
});

test("a flaw that the candidate named and fixed by themselves is told, but not to practice", () => {
  const { ownFindings, workOn, practice } = debriefAfter(
    ONE_COPY,
    { kind: "hard-part", place: "MySQL", challenges: ["machineDies"] },
    posed("talk"),
  );
  expect(ownFindings.join("\n")).toMatch(
    /^Your hardest parts cover 1 of our 6 challenges\.\nA change of your own fixed .*MySQL/,
  );
  expect([workOn, practice]).toEqual([[], []]);
});

test("a challenge that was skipped passes, and is not unanswered", () => {
  const skipped = { kind: "closed", outcome: "skipped", text: "", quote: "three copies" } as const;
  const { challenges, unanswered, workOn } = debriefAfter(SOUND, posed("talk"), skipped);
  expect(challenges?.find(({ id }) => id === "machineDies")?.state).toBe("first-design");
  expect([unanswered, workOn]).toEqual([[], []]);
});

test("an estimate that was right only at the second try is counted as that", () => {
  const tooLow = SOUND.replace("6 TB", "6 GB");
  expect(itemsOf(debriefAfter(tooLow), "Estimates")).toEqual([
    "2 of 3 about right in your first design, 1 more in the end",
  ]);
});

test("an estimate that follows from an earlier one is about right, as the interviewer said", () => {
  const uber = loadSystem(PACKAGE_ROOT, "uber");
  const sheet = sheetWith(uber, "answer.md")
    .replace("| 116/s", "| 200/s")
    .replace("| 139 K", "| 240 K");
  const session = newSession({}, uber);
  expect(gradeSheet(session, sheet).estimates.rows.some(({ carried }) => carried)).toBe(true);
  expect(itemsOf(debriefFor(session, sheet), "Estimates")).toEqual([
    "4 of 4 about right in your first design",
  ]);
});

test("a challenge that passes in the end is not called failed, even if the score from before the twist counts", () => {
  const session = withEvents(
    [
      { kind: "snapshot", of: "twist", text: ONE_COPY },
      { kind: "twist", index: 0 },
    ],
    newSession({ role: "friend" }, SHORTENER),
  );
  const worse = shortenerSheet({ hasEstimates: false }).replace("mode=insert", "mode=overwrite");
  const { workOn } = debriefFor(session, worse);
  expect(workOn.map(({ label }) => label)).toEqual(["Passed only after the twist"]);
});
