import { expect, test } from "vitest";
import type { Records } from "../../records/history/records.ts";
import type { MockEnd } from "../../records/history/rounds.ts";
import { type Offer, chooseSystem, designLevel } from "./choose-system.ts";

const offer = (slug: string, level: Offer["level"], kata = "none"): Offer => ({
  slug,
  level,
  katas: [{ slug: kata }],
  hasWorksheet: false,
});
const OFFERS = [
  offer("ads", "advanced"),
  offer("chat", "intermediate"),
  offer("feed", "intermediate", "news-feed"),
  offer("links", "beginner"),
];

function records(
  rounds: readonly (Partial<MockEnd> & { kata?: string })[],
  solved: readonly string[] = [],
): Records {
  const mocks = rounds.map((it) => ({ format: "design", at: "", points: 90, ...it }));
  return {
    all: [{ mocks }],
    of: (slug: string) => ({ isSolved: solved.includes(slug) }),
  } as unknown as Records;
}

test("a newcomer gets the easiest system, and then one whose katas they have solved", () => {
  expect(chooseSystem(OFFERS, "mid", records([])).task).toBe("links");
  const next = chooseSystem(OFFERS, "mid", records([{ kata: "links" }], ["news-feed"]));
  expect(next).toEqual({ task: "feed", why: expect.stringContaining("you have solved news-feed") });
  expect(chooseSystem(OFFERS, "staff", records([])).task).toBe("ads");
});

test("the level rises after two first designs that pass, and not with the interviewer's help", () => {
  const [unaided, helped] = [
    { level: "mid", firstPoints: 70 },
    { level: "mid", firstPoints: 40 },
  ];
  expect(designLevel(records([]))).toBe("mid");
  expect(designLevel(records([unaided, helped, helped]))).toBe("mid");
  expect(designLevel(records([unaided, unaided, unaided, unaided]))).toBe("senior");
});
