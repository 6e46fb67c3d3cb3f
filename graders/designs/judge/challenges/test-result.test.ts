import { expect, onTestFinished, test, vi } from "vitest";
import { challengesById } from "../../../fixtures/challenges-by-id.ts";
import { editedSheet } from "../../../fixtures/design-sheet.ts";
import { SAMPLED_SYSTEMS } from "../../../fixtures/sampled-systems.ts";
import { statementOf } from "../../advice/wording/word.ts";
import { raceForRow, type Writer } from "../../execute/replay/race.ts";
import { stepNameOf } from "../../model/design.ts";
import type { Challenge } from "../../problem/challenge.ts";
import { calculateSheet } from "../verdict/calculate-sheet.ts";
import { diagramLine } from "../verdict/open-lines.ts";
import { isPassedWhole } from "./challenge-verdict.ts";
import { countOfTests, isTest, titleOfTest } from "./test-list.ts";
import { RETRIES_RULE } from "../../rules/writes/retries.rule.ts";
import { judgeDesign } from "../verdict/judge-design.ts";

type Edit = [string, string];

function ours(slug: string, edits: Edit[] = []) {
  return challengesById(editedSheet(slug, { edits }));
}

/** The result of one challenge of our answer, after a change to its definition. */
function redefined(slug: string, id: string, change: Partial<Challenge>, edits: Edit[] = []) {
  const { subject, sheet } = editedSheet(slug, { edits });
  const challenges = subject.task.challenges!.map((it) =>
    it.id === id ? { ...it, ...change } : it,
  );
  return challengesById({ subject: { ...subject, task: { ...subject.task, challenges } }, sheet })[
    id
  ]!;
}

test.for([
  ["ticket-booking", "sameSeat", "inspected", "race-guarded", { data: "seats" }],
  ["twitter", "sentTwice", "inspected", "repeat-harmless", { step: "write tweets" }],
  ["twitter", "serverDies", "inspected", "crash-survived", { step: "write feeds" }],
  ["twitter", "viralTweet", "calculated", "hot-key-carried", { data: "tweets" }],
  ["twitter", "feeds", "calculated", "peak-carried", { request: "feed" }],
  ["twitter", "followers", "inspected", "deadline-met", { step: "write feeds" }],
  ["whatsapp", "otherServer", "inspected", "push-routed", { box: "Chat servers" }],
  ["rate-limiter", "ruleChanges", "inspected", "copy-fresh", { data: "rules" }],
  ["stock-exchange", "credit", "inspected", "owner-found", { data: "credit" }],
  ["global-cdn", "origins", "calculated", "quota-kept", {}],
  ["multi-region-database", "ownRead", "inspected", "read-current", { data: "records" }],
  ["collaborative-editor", "serverDies", "inspected", "stored-before-reply", { data: "edits" }],
] as const)("in our %s, %s is %s, by the claim %s", ([slug, id, basis, rule, params]) => {
  const challenge = ours(slug)[id]!;
  expect(isPassedWhole(challenge)).toBe(true);
  expect(challenge.basis).toBe(basis);
  expect(challenge.tried![0]).toMatchObject({ rule, params });
  expect(challenge.toExplain).toBeUndefined();
});

test("a claim points at the line that its rule has checked", () => {
  const design = editedSheet("twitter", { edits: [] });
  const [claim] = challengesById(design)["serverDies"]!.tried!;
  expect(diagramLine(design.sheet, claim!.line!)!.text).toContain("write feeds");
});

test("the tested part of a challenge passes under a narrower title, and the rest is a question", () => {
  const { ledger } = ours("payments");
  expect(ledger).toMatchObject({ state: "passed", title: "The ledger must match the money" });
  expect(titleOfTest(ledger!)).toBe("A crash during “Pay for an order” (write ledger)");
  expect(isPassedWhole(ledger!)).toBe(false);
  expect(statementOf(ledger!.toExplain!.reason)).toContain("charges and refunds that succeeded");
  expect(ledger!.toExplain!.ask).toContain("declines a charge");
});

test("a challenge of which kata can test nothing is no test, and blocks nothing", () => {
  const all = ours("twitter");
  const { celebrity } = all;
  expect(celebrity).toMatchObject({ state: "not-checked", reasons: [] });
  expect(celebrity!.toExplain!.ask).toContain("100 million followers");
  expect(isTest(celebrity!)).toBe(false);
  expect(countOfTests(Object.values(all))).toBe("5 passed");
});

test.for(SAMPLED_SYSTEMS)("in %s, no two tests have the same title", (slug) => {
  const titles = Object.values(ours(slug)).map(titleOfTest);
  expect(titles).toEqual([...new Set(titles)]);
});

test("a title keeps its green check only if every kind of claim in testedBy holds", () => {
  expect(
    redefined("twitter", "serverDies", { testedBy: ["crash", "machine"] }).testTitle,
  ).toBeUndefined();
  for (const testedBy of [["crash", "hotKey"], []])
    expect(redefined("twitter", "serverDies", { testedBy })).toMatchObject({
      testTitle: "A crash during “Post a tweet”",
      toExplain: { reason: { rule: "untested-rest" } },
    });
});

test("a hot key counts only for the challenge that it would break", () => {
  const { viralLink, clicks } = ours("url-shortener");
  expect(viralLink!.tried).toMatchObject([{ params: { data: "links" } }]);
  expect(clicks!.tried![0]).toMatchObject({ rule: "hot-key-carried", params: { data: "clicks" } });
});

test("a question that only asks for a guard is answered by the check of its race", () => {
  expect(isPassedWhole(ours("uber")["twoRiders"]!)).toBe(true);
});

test("a guarantee that is listed as not checked narrows its challenge", () => {
  expect(redefined("twitter", "feeds", { promises: ["deletedTweet"] })).toMatchObject({
    testTitle: expect.stringContaining("at the peak"),
    toExplain: { reason: { rule: "untested-guarantee" } },
  });
});

test("an assumed setting does not narrow a test", () => {
  const { serverDies } = ours("twitter", [[" [ack=after]", ""]]);
  expect(serverDies!.assumed).not.toEqual([]);
  expect(isPassedWhole(serverDies!)).toBe(true);
});

test("a failure has no claims, and takes none from another challenge", () => {
  const { sentTwice, viralTweet } = challengesById(
    editedSheet("twitter", { wrongDesign: "posted-twice", edits: [] }),
  );
  expect(sentTwice).toMatchObject({ state: "failed" });
  expect(sentTwice).not.toHaveProperty("tried");
  expect(isPassedWhole(viralTweet!)).toBe(true);
});

test.for(SAMPLED_SYSTEMS)("in %s, every pass has a claim, and only a run says “Ran”", (slug) => {
  for (const { state, tried = [], testTitle, toExplain } of Object.values(ours(slug))) {
    expect(tried.length > 0).toBe(state === "passed");
    expect(testTitle !== undefined).toBe(state === "passed" && toExplain !== undefined);
    // These sheets have no scenarios, so nothing is executed.
    for (const claim of tried) expect(statementOf(claim)).toMatch(/^(?:Calculated|Checked) /);
  }
});

const BID =
  "write auctions [guard=state] + write bids [key=caller] only if higher, open and in time";
const CLOSE = "write auctions [guard=state] closed if still open, and the row's leader wins";

test.for([undefined, "status = 'open'", "status = 'open' AND priceMinor = ?"])(
  "without its run, a close on the condition %s gets no green check under its title",
  (condition) => {
    const bid = "UPDATE auctions SET priceMinor = ? WHERE priceMinor < ? + write bids [key=caller]";
    const edits: Edit[] = [
      [BID, bid],
      [CLOSE, `UPDATE auctions SET status = 'closed' WHERE ${condition}`],
    ];
    const { timeIsUp } = ours("online-auction", condition === undefined ? [] : edits);
    expect(isPassedWhole(timeIsUp!)).toBe(false);
    expect(timeIsUp!.toExplain!.ask).toContain("at the last moment");
  },
);

test("a bid is refused after a close that deletes the auction", () => {
  const edits: Edit[] = [
    [BID, "UPDATE auctions SET priceMinor = ? WHERE status = 'open' + write bids [key=caller]"],
    [CLOSE, "DELETE FROM auctions WHERE status = 'open'"],
  ];
  const { subject, sheet } = editedSheet("online-auction", { edits });
  const { blueprint } = calculateSheet(subject, sheet);
  const writerIn = (request: string): Writer => {
    const route = blueprint.route(request)!;
    return { route, write: route.steps.find((it) => stepNameOf(it) === "write auctions")! };
  };
  const race = raceForRow(blueprint, writerIn("close"), writerIn("bid"));
  const afterClose = race.movesFrom({ taken: [Infinity, 0], writers: ["A"] });
  expect(afterClose.map(({ event }) => event[0]!.rule)).toContain("replay-write-blocked");
});

test("a change stream that also carries the pending payment proves nothing about the ledger", () => {
  const edits: Edit[] = [
    [" + write outbox [] paid, only if it is still pending", ""],
    [" each new row of the outbox", ""],
  ];
  const ledger = redefined("payments", "ledger", { untestable: undefined }, edits);
  expect(ledger.toExplain!.reason).toEqual({
    rule: "untested-order",
    params: { box: "Payments DB", first: "call provider", next: "write ledger" },
  });
  expect(ledger.tried?.map(({ rule }) => rule) ?? []).not.toContain("crash-survived");
  expect(isPassedWhole(redefined("payments", "ledger", { untestable: undefined }))).toBe(true);
});

test("a fallback that starts after the latency limit takes the green check of its stall", () => {
  const withTimeout = (timeout: string) =>
    ours("rate-limiter", [["timeout=3ms", `timeout=${timeout}`]])["countersDown"]!;
  expect(isPassedWhole(withTimeout("50ms"))).toBe(true);
  const late = withTimeout("100ms");
  expect(late.toExplain!.reason).toMatchObject({
    rule: "untested-late-fallback",
    params: { timeout: 0.1, limit: 0.08 },
  });
  expect(late.tried!.map(statementOf).join(" ")).not.toContain("counters stop responding");
});

test("a step that the crash rule does not demand gets no claim", () => {
  const claims = (edits: Edit[]) =>
    ours("whatsapp", edits)["serverDies"]!.tried!.map(statementOf).join(" ");
  const unawaited: Edit = [
    "Chat servers->>Inbox DB: delete inbox",
    "Chat servers-)Inbox DB: delete inbox",
  ];
  expect(claims([unawaited])).toContain("write `inbox`");
  expect(claims([unawaited])).not.toContain("delete `inbox`");
});

test("a claim says so if it rests on an assumed acknowledgment", () => {
  const claim = (edits: Edit[]) => statementOf(ours("twitter", edits)["serverDies"]!.tried![0]!);
  expect(claim([])).not.toContain("acknowledged last");
  expect(claim([[" [ack=after]", ""]])).toContain("if the message is acknowledged last");
});

test("an invalidation that a crash can skip is no claim, and is the reason for the question", () => {
  const { deadLink } = ours("url-shortener", [["ttl=1m", "ttl=1d"]]);
  expect(deadLink!.tried?.map(({ rule }) => rule) ?? []).not.toContain("copy-invalidated");
  expect(deadLink!.toExplain!.reason.rule).toBe("clearing-not-checked");
});

test("a grade runs the rules once", () => {
  const { subject, sheet } = editedSheet("twitter", { edits: [] });
  const check = vi.spyOn(
    RETRIES_RULE as Extract<typeof RETRIES_RULE, { stage: "design" }>,
    "check",
  );
  onTestFinished(() => check.mockRestore());
  judgeDesign(subject, { ...sheet });
  expect(check).toHaveBeenCalledOnce();
});
