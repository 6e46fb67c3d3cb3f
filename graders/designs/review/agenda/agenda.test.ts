import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { review } from "../../../fixtures/review-design.ts";
import { loadSystem } from "../../authoring/open/load-system.ts";
import { RULE_MESSAGES } from "../../rules/look-up.ts";
import { findSystems } from "../../task/find-systems.ts";
import { distinctCauses, type Failure } from "./failures.ts";

test("every finding that shows a lack of skill has a headline", () => {
  const lacking = Object.entries(RULE_MESSAGES)
    .filter(([, { skill, headline }]) => skill !== undefined && headline === undefined)
    // These are notes on another finding, or on the points of a table.
    .filter(([id]) => !/^(?:table-lacks-|repair-job-misses-rows)/.test(id))
    .map(([id]) => id);
  expect(lacking).toEqual([]);
});

test("a race is pinned in the task's words, at its arrow and row", () => {
  const { pinned } = review("uber", "check-then-offer");
  expect(pinned).toMatchObject([
    {
      key: "race.assignments",
      headline: "Two riders get one driver",
      place: { arrow: { from: "Matcher", to: "Trips DB" }, rows: ["assignments"] },
    },
  ]);
});

test("our design has nothing open or pinned, and says what it survived and what was not checked", () => {
  const { open, pinned, survived, unchecked, weakPart } = review("uber");
  expect([open, pinned, weakPart]).toEqual([[], [], undefined]);
  expect(survived).toEqual(
    expect.arrayContaining(["The peak", "“Payments are slow at rush hour”"]),
  );
  expect(unchecked).toContain("Whether a rider can follow the driver on the map");
});

test("a request that lacks a step is told so without the name of our data", () => {
  const { open } = review("uber", undefined, [
    ["write payments [key=row, state=pending]", "read trips"],
    ["write payments [state=done]", "read trips"],
  ]);
  const [first] = open;
  const words = first?.kind === "trace" ? first.lack : first?.kind === "choose" && first.ask;
  expect(words, first?.says.rule).toContain(
    "kata sees no step that records the charge for a trip.",
  );
});

test("a box that gives way in several events is pinned once", () => {
  const { pinned, failures } = review("twitter", "sharded-by-time");
  expect(failures.length).toBeGreaterThan(1);
  expect(pinned).toHaveLength(1);
});

test("the replay of a row that is done too early crashes the box that owes the work", () => {
  const { pinned, crashedIn } = review("uber", "paid-too-early");
  expect(pinned.map(crashedIn)).toEqual(["Payment worker"]);
});

test("a hot key is pinned at its store, and names its data", () => {
  const [first] = review("url-shortener", "every-redirect-needs-the-store").pinned;
  expect(first?.headline).toMatch(/^Reads of `links` swamp /);
  expect(first?.place).toMatchObject({ box: first?.finding.box, arrow: undefined });
});

test("an event is not survived while a finding of another check is about it", () => {
  expect(review("uber").survived).toContain("Two requests racing");
  const { pinned, survived } = review("uber", "driver-never-claimed", [], "question.twoRides");
  expect(pinned[0]?.finding.check).toBe("question.twoRides");
  expect(survived).not.toContain("Two requests racing");
});

test("a failure is fixed only if its check has run again, and found nothing", () => {
  const [failure] = review("uber", undefined, [["silence: b", "silence: a"]]).pinned;
  const isFixedBy = (answer: string): boolean =>
    review("uber", undefined, [["silence: b", answer]]).hasFixed(failure!);
  expect(["silence: b", "silence: c", "silence: z"].map(isFixedBy)).toEqual([true, false, false]);
});

test("a question about a table waits until nothing is broken, and offers the user's own row", () => {
  const edits: [string, string][] = [["positions(", "whereabouts_unknown(x pk)\n// ("]];
  const [question] = review("uber", undefined, edits).open;
  expect(question?.ask).toMatch(/^Where do you keep a driver's latest position/);
  expect(question?.kind === "choose" && question.question.choices[0]?.meaning).toBe(
    "positions in Geo index",
  );
  expect(review("uber", "paid-too-early", edits).open).toEqual([]);
});

test("a question about an answer's step neither names that step nor points at another", () => {
  const { open } = review("twitter", undefined, [
    ["Follows DB: read follows [] only", "Feed cache: read feeds [] only"],
  ]);
  const question = open.find(({ says }) => says.rule === "ask-supporting-step");
  expect(question).toMatchObject({ place: {}, line: undefined });
  expect(question?.ask).not.toContain("follows");
});

test("a dual write is pinned, and fixed, at the step that follows the write", () => {
  const [first] = review("uber", "stored-then-queued", [], "crash").pinned;
  expect(first?.place.arrow).toEqual({ from: "Trip service", to: "Kafka" });
  expect(first?.line).toBeLessThan(first?.finding.line ?? 0);
});

test("once three failures prevent a pass, the questions wait", () => {
  const edits: [string, string][] = [
    ["[guard=state]", "[guard=check]"],
    ["call [key=row", "call [key=fresh"],
    ["write trips [key=caller]", "write trips [key=caller, column=fare]"],
  ];
  expect(review("uber", undefined, edits).open).toHaveLength(1);
  const full = review("uber", undefined, [...edits, ["silence: b", "silence: a"]]);
  expect([full.pinned.length, full.open, full.hasWaiting]).toEqual([3, [], true]);
});

test.for([...findSystems(PACKAGE_ROOT).keys()])(
  "the questions of %s are short, and no right answer stands out by length",
  (slug) => {
    const { questions } = loadSystem(PACKAGE_ROOT, slug).design!;
    const length = (text: string): number => text.split(" ").length;
    for (const { ask, options } of Object.values(questions)) {
      const longest = (isRight: boolean): number =>
        Math.max(
          ...options
            .filter((it) => (it.consequence === undefined) === isRight)
            .map((it) => length(it.text)),
        );
      // The rest of the screen has about 25 words.
      expect
        .soft(length([ask, ...options.map(({ text }) => text)].join(" ")), ask)
        .toBeLessThanOrEqual(75);
      expect.soft(longest(true) - longest(false), ask).toBeLessThanOrEqual(2);
    }
  },
);

test("a hot read and a hot write in one store are two failures", () => {
  const hot = (rule: string, data: string, line: number): Failure =>
    ({
      headline: data,
      place: { box: "DB", rows: [data] },
      finding: { rule, params: { data }, check: "hotKey", line },
    }) as unknown as Failure;
  const failures = [hot("hot-key-reads", "links", 1), hot("hot-key-writes", "clicks", 2)];
  expect(distinctCauses(failures)).toEqual(failures);
});

test("a failure whose headline has changed is not fixed", () => {
  const { pinned, hasFixed } = review("uber", "check-then-offer");
  expect(hasFixed({ ...pinned[0]!, headline: "An earlier headline" })).toBe(false);
});
