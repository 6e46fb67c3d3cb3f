import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { loadSystem } from "../../designs/authoring/open/load-system.ts";
import { chooseFollowUp, followUpsOf } from "./choose-follow-up.ts";
import { resumeSession } from "./resume-session.ts";
import { LEVELS, type Level } from "./session-event.ts";

const TWITTER = loadSystem(PACKAGE_ROOT, "twitter");

test("follow-ups are sorted hardest first, and none is above the level", () => {
  const levels = (level: Level): Level[][] =>
    TWITTER.sections.map(({ id }) =>
      followUpsOf(TWITTER, id, { level, seed: 1 })
        .filter(({ shared }) => !shared)
        .map((it) => it.level),
    );
  expect(new Set(levels("mid").flat())).toEqual(new Set(["mid"]));
  expect(levels("senior").flat()).not.toContain("staff");
  expect(new Set(levels("staff").flat())).toEqual(new Set(LEVELS));
  for (const section of levels("staff")) {
    const ranks = section.map((level) => LEVELS.indexOf(level));
    expect(ranks).toEqual(ranks.toSorted((a, b) => b - a));
  }
});

test.each(["url-shortener", "whatsapp", "twitter", "netflix", "uber"])(
  "%s has four follow-ups in every section at every level, and the first three are its own",
  (slug) => {
    const system = loadSystem(PACKAGE_ROOT, slug);
    for (const level of LEVELS) {
      for (const { id } of system.sections) {
        const always = followUpsOf(system, id, { level, seed: 1 }).filter(({ when }) => !when);
        const kinds = always.slice(0, 4).map(({ shared }) => (shared ? "shared" : "own"));
        expect(kinds, `${id}, ${level}`).toEqual(["own", "own", "own", expect.any(String)]);
      }
    }
  },
);

test("questions about blanks come first; those already asked or answered are skipped", () => {
  const question = (ask: string, when?: string): Parameters<typeof chooseFollowUp>[0][number] => ({
    ask,
    listenFor: ["x"],
    level: "mid",
    ...(when === undefined ? {} : { when }),
  });
  const all = [question("a"), question("b", "blank(fanoutRps)"), question("c")];
  const next = (asked: readonly string[], isBlank: boolean): string | undefined =>
    chooseFollowUp(all, new Set(asked), (id) => isBlank && id === "fanoutRps")?.ask;
  expect(next([], true)).toBe("b");
  expect(next(["b"], true)).toBe("a");
  expect(next([], false)).toBe("a");
  expect(next(["a", "c"], false)).toBeUndefined();
});

test("a resumed round does not repeat a follow-up that has been reworded since", () => {
  const setup = {
    system: "twitter",
    version: TWITTER.version,
    minutes: 45,
    level: "staff",
    role: "solo",
    seed: 1,
    overrides: {},
  } as const;
  const all = followUpsOf(TWITTER, "requirements", setup);
  const own = all.find(({ shared }) => !shared)!;
  const { asked } = resumeSession(TWITTER, [
    { kind: "started", at: 0, setup, plan: [{ id: "requirements", minutes: 5 }] },
    { kind: "follow-up", at: 1, id: own.id!, ask: "Its old words?", listenFor: [] },
    // Version 0.5.0 logged a shared follow-up without an ID.
    { kind: "follow-up", at: 2, ask: "What are you leaving out on purpose?", listenFor: [] },
  ]);
  const skipped = all.filter(
    (it) => chooseFollowUp([{ ...it, ask: "New words?" }], asked, () => true) === undefined,
  );
  expect(skipped.map(({ shared }) => shared ?? false)).toEqual([false, true]);
});
