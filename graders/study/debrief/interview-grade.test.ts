import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { sheetWith } from "../../fixtures/played-round.ts";
import { SHORTENER, shortenerSheet } from "../../fixtures/round-sheets.ts";
import { newSession } from "../../fixtures/typed-session.ts";
import { LEVELS, type UntimedEvent } from "../../rounds/design/session-event.ts";
import { levelVerdict } from "./level-verdict.ts";
import { readResources } from "./read-resources.ts";
import { debriefFor, asked } from "../../fixtures/logged-round.ts";

const SOUND = sheetWith(SHORTENER, "answer.md");
const COLLIDING = SOUND.replace(
  /write links \[id=.*?\]/,
  "write links [id=short-hash, mode=overwrite]",
);
const POSED: UntimedEvent = {
  kind: "probe",
  probe: {
    key: "sameKey",
    entry: "sameKey",
    topic: "weakness",
    ask: "?",
    boxes: [],
    hint: "",
    worked: "",
  },
};
const HINT: UntimedEvent = { kind: "hint", text: "Insert." };

function debriefAfter(first: string, events: readonly UntimedEvent[], final: string) {
  const session = newSession({ level: "senior" }, SHORTENER);
  session.apply({ kind: "snapshot", at: 0, of: "first", text: first });
  for (const event of events) session.apply({ at: 0, ...event });
  return debriefFor(session, final, readResources(PACKAGE_ROOT, SHORTENER.slug));
}

test.each([
  ["first-design", SOUND, [POSED], SOUND, true, []],
  ["fixed", COLLIDING, [POSED], SOUND, true, ["stage"]],
  ["with-help", COLLIDING, [POSED, HINT], SOUND, false, ["stage"]],
  ["failed", COLLIDING, [POSED], COLLIDING, false, ["stage"]],
  ["never-asked", COLLIDING, [], COLLIDING, false, ["stage"]],
])(
  "the verdict and the practice after a challenge ends as %s",
  (state, first, events, final, isMet, places) => {
    const { challenges, verdict, practice } = debriefAfter(first, events, final);
    expect(challenges?.map((it) => it.state)).toEqual([state, ...Array(5).fill("first-design")]);
    expect(verdict).toMatchObject({ isMet, countsForPromotion: first === SOUND });
    expect(practice.map(({ place }) => place.kind)).toEqual(places);
  },
);

test.each([
  [60, ["with-help", "with-help"], ["mid", "senior", "staff"]],
  [59, ["fixed", "fixed"], ["mid", "senior"]],
  [59, ["fixed", "fixed", "fixed"], ["mid"]],
  [59, ["with-help"], ["mid"]],
  [59, ["with-help", "with-help"], []],
] as const)("a first design of %i points with %j meets %j", (firstPoints, states, levels) => {
  const challenges = states.map((state) => ({ id: "", title: "", state, finding: undefined }));
  const results = { challenges, basics: [] };
  expect(LEVELS.filter((it) => levelVerdict(it, 90, firstPoints, results).isMet)).toEqual(levels);
});

test("a challenge that passes without an answer is listed once, with both facts", () => {
  const probe = { key: "entry.manyLinks", entry: "manyLinks", ask: "How?", boxes: [], hint: "" };
  const talk: UntimedEvent = {
    kind: "probe",
    probe: { ...probe, topic: "talk", worked: "Shard." },
  };
  const { challenges, unanswered, otherUnanswered } = debriefAfter(
    SOUND,
    [talk, ...asked("Why a cache?")],
    SOUND,
  );
  expect(otherUnanswered).toEqual(["Why a cache?"]);
  // Scripts read this list from `--json`.
  expect(unanswered).toEqual(["How?", "Why a cache?"]);
  expect(challenges?.filter(({ finding }) => finding?.includes("did not explain"))).toMatchObject([
    { id: "manyLinks", state: "first-design" },
  ]);
});

test("a box with too few machines is named as the cause, in place of the usual techniques", () => {
  const sheet = shortenerSheet().replace("| 30 |", "| 6 |");
  expect(debriefAfter(sheet, [], sheet).workOn).toMatchObject([
    {
      title: "Everybody reads one viral link",
      text: expect.stringMatching(/Web is at \d+% of its capacity: it has 6 machines/),
      nextStep: "Send this box fewer requests, or give it more capacity.",
    },
  ]);
});

test("only kata's own interviewer knows that a challenge was never asked", () => {
  const turn: UntimedEvent = { kind: "turn", speaker: "interviewer", text: "Can keys collide?" };
  const labels = [[], [turn]].map((it) => debriefAfter(COLLIDING, it, COLLIDING).workOn[0]?.label);
  expect(labels).toEqual(["Fails, never asked", "Fails, not posed by kata"]);
});
