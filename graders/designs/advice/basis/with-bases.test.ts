import { expect, test } from "vitest";
import { challengesWithBases } from "../../../fixtures/challenges-with-bases.ts";
import { editedSheet } from "../../../fixtures/design-sheet.ts";
import { SAMPLED_SYSTEMS } from "../../../fixtures/sampled-systems.ts";
import { stepNameOf } from "../../model/design.ts";
import { raceForRow, type Writer } from "../../execute/replay/race.ts";
import { countsByBasis, isTested } from "../../judge/challenges/challenge-verdict.ts";
import { calculateSheet } from "../../judge/verdict/calculate-sheet.ts";
import { judgeDesign } from "../../judge/verdict/judge-design.ts";
import { statementOf } from "../wording/word.ts";

function ours(slug: string, edits: [string, string][] = []) {
  return challengesWithBases(editedSheet(slug, { edits }));
}

test.for([
  [
    "ticket-booking",
    "sameSeat",
    "inspected",
    "Checked: a safeguard is stated in case two requests write one row of `seats`",
  ],
  ["twitter", "sentTwice", "inspected", "in case Client sends a request twice"],
  ["twitter", "serverDies", "inspected", "Tweet service crashes between two steps"],
  ["whatsapp", "sentTwice", "inspected", "twice"],
  ["twitter", "viralTweet", "calculated", "Calculated: “A tweet goes viral"],
  ["twitter", "feeds", "calculated", "at the peak, the busiest box is"],
  ["twitter", "followers", "inspected", "Inspected: the delay of Kafka → Fan-out"],
  ["whatsapp", "otherServer", "inspected", "the routing of Delivery workers → Chat servers"],
  ["rate-limiter", "ruleChanges", "inspected", "the timer of Gateway → Rule service"],
] as const)("in our %s, %s is %s, and names what was tried", ([slug, id, basis, words]) => {
  const challenge = ours(slug)[id]!;
  expect(challenge.basis).toBe(basis);
  expect(statementOf(challenge.tried![0]!)).toContain(words);
  expect(challenge.toExplain).toBeUndefined();
});

test("a challenge whose parts are only drawn is left to explain, even if a part was checked", () => {
  const { holdEnds } = ours("ticket-booking");
  expect(holdEnds).toMatchObject({
    state: "passed",
    basis: "drawn",
    tried: [{ rule: "tried-replays" }],
    toExplain: { reason: { rule: "untestable-challenge" } },
  });
  expect(holdEnds!.toExplain!.ask).toContain("after their hold has run out");
  expect(holdEnds!.toExplain!.answers).not.toEqual([]);
});

test("a hot key counts only for the challenge that it would break", () => {
  const { viralLink, clicks } = ours("url-shortener");
  expect(statementOf(viralLink!.tried!.at(-1)!)).not.toContain("same count");
  expect(statementOf(clicks!.tried!.at(-1)!)).toContain("same count");
});

test("a question that only asks for a guard is answered by the check of its race", () => {
  expect(ours("uber")["twoRiders"]!.basis).toBe("inspected");
});

test("a guarantee that is listed as not checked takes its challenge's green check", () => {
  const { subject, sheet } = editedSheet("twitter", { edits: [] });
  const challenges = subject.task.challenges!.map((it) =>
    it.id === "feeds" ? { ...it, promises: ["deletedTweet"] } : it,
  );
  const linked = { ...subject, task: { ...subject.task, challenges } };
  expect(challengesWithBases({ subject: linked, sheet })["feeds"]).toMatchObject({
    basis: "drawn",
    toExplain: { reason: { rule: "untested-guarantee" } },
  });
});

test("a challenge that its problem marks as untestable gives the reason", () => {
  const { subject, sheet } = editedSheet("twitter", { edits: [] });
  const challenges = subject.task.challenges!.map((it) => ({ ...it, untestable: "it is prose" }));
  const marked = { ...subject, task: { ...subject.task, challenges } };
  const { toExplain } = challengesWithBases({ subject: marked, sheet })["feeds"]!;
  expect(statementOf(toExplain!.reason)).toMatch(/in any design\. It is prose\.$/);
});

test("an assumed setting does not take the green check", () => {
  const edits: [string, string][] = [[" [ack=after]", ""]];
  const { serverDies } = ours("twitter", edits);
  expect(serverDies!.assumed).not.toEqual([]);
  expect(serverDies!.basis).toBe("inspected");
});

test("only a pass has a basis", () => {
  const { sentTwice, viralTweet } = challengesWithBases(
    editedSheet("twitter", { wrongDesign: "posted-twice", edits: [] }),
  );
  expect(sentTwice).toMatchObject({ state: "failed" });
  expect(sentTwice).not.toHaveProperty("basis");
  expect(isTested(viralTweet!)).toBe(true);
});

test.for(SAMPLED_SYSTEMS)("in %s, every pass has a basis, and no state changes", (slug) => {
  const design = editedSheet(slug, { edits: [] });
  const challenges = Object.values(challengesWithBases(design));
  expect(challenges).toMatchObject(judgeDesign(design.subject, design.sheet).challenges);
  for (const challenge of challenges.filter(({ state }) => state === "passed")) {
    expect(challenge.basis).toBeDefined();
    expect(isTested(challenge) && challenge.tried!.length === 0).toBe(false);
    expect(challenge.toExplain !== undefined).toBe(challenge.basis === "drawn");
  }
});

test("the counts leave out what is zero", () => {
  const bases = ["replayed", "calculated", "inspected", "drawn", "drawn"] as const;
  expect(countsByBasis([...bases.map((basis) => ({ basis })), {}])).toEqual([
    "3 tested by kata",
    "2 for you to explain",
  ]);
});

const BID =
  "write auctions [guard=state] + write bids [key=caller] only if higher, open and in time";
const CLOSE = "write auctions [guard=state] closed if still open, and the row's leader wins";

test.for([
  ["states no values", undefined, false],
  ["tests a column that a bid leaves alone", "status = 'open'", false],
  ["tests a column that a bid changes", "status = 'open' AND priceMinor = ?", true],
] as const)("a close that %s is left to explain", ([, condition, isRefused]) => {
  const bid = "UPDATE auctions SET priceMinor = ? WHERE priceMinor < ? + write bids [key=caller]";
  const edits: [string, string][] = [
    [BID, bid],
    [CLOSE, `UPDATE auctions SET status = 'closed' WHERE ${condition}`],
  ];
  const { timeIsUp } = ours("online-auction", condition === undefined ? [] : edits);
  expect(timeIsUp!.basis).toBe("drawn");
  expect(timeIsUp!.toExplain!.ask).toContain("at the last moment");
  expect(timeIsUp!.tried!.some(({ rule }) => rule === "tried-replays")).toBe(isRefused);
});

test.for([
  ["payments", "twoRefunds", "tried-replays", "untested-race"],
  ["file-sync", "halfSaved", "tried-calculations", "untested-crash"],
] as const)("in %s, a retry or a load does not prove %s", ([slug, id, rule, reason]) => {
  expect(ours(slug)[id]).toMatchObject({
    state: "passed",
    basis: "drawn",
    tried: [{ rule }],
    toExplain: { reason: { rule: reason } },
  });
});

test("a challenge about a lost machine is calculated, although it also covers crashes", () => {
  expect(ours("url-shortener")["machineDies"]!.basis).toBe("calculated");
});

test("a race is inspected, although its challenge also covers a load", () => {
  const { credit } = ours("stock-exchange");
  expect(credit!.basis).toBe("inspected");
  expect(statementOf(credit!.tried![0]!)).toContain("the routing of Broker → Gateways");
});

test("a step that no race depends on does not prove a challenge about a race", () => {
  const { subject, sheet } = editedSheet("twitter", { edits: [] });
  const challenges = subject.task.challenges!.map((it) =>
    it.id === "followers" ? { ...it, skill: "races" as const } : it,
  );
  const marked = { ...subject, task: { ...subject.task, challenges } };
  expect(challengesWithBases({ subject: marked, sheet })["followers"]!.basis).toBe("drawn");
});

test("a bid is refused after a close that deletes the auction", () => {
  const edits: [string, string][] = [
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

test("a safeguard against a crash does not prove that the ledger has only money that moved", () => {
  const { ledger } = ours("payments");
  expect(ledger).toMatchObject({
    state: "passed",
    basis: "drawn",
    tried: [{ rule: "tried-replays" }],
  });
  expect(statementOf(ledger!.toExplain!.reason)).toContain("charges and refunds that succeeded");
  expect(ledger!.toExplain!.ask).toContain("declines a charge");
});

/** The challenge `ledger` of payments, as if the problem did not mark it as untestable. */
function testableLedger(edits: [string, string][]) {
  const { subject, sheet } = editedSheet("payments", { edits });
  const challenges = subject.task.challenges!.map((it) => ({ ...it, untestable: undefined }));
  const unmarked = { ...subject, task: { ...subject.task, challenges } };
  return challengesWithBases({ subject: unmarked, sheet })["ledger"];
}

test("a change stream that also carries the pending payment does not prove the ledger", () => {
  const edits: [string, string][] = [
    [" + write outbox [] paid, only if it is still pending", ""],
    [" each new row of the outbox", ""],
  ];
  const ledger = testableLedger(edits);
  expect(ledger!.basis).toBe("drawn");
  expect(ledger!.toExplain!.reason).toEqual({
    rule: "untested-order",
    params: { box: "Payments DB", first: "call provider", next: "write ledger" },
  });
  expect(statementOf(ledger!.tried![0]!)).not.toContain("Payment service crashes");
  expect(testableLedger([])!.basis).toBe("inspected");
});

test("a fallback that starts after the latency limit takes the green check of its stall", () => {
  const withTimeout = (timeout: string) =>
    ours("rate-limiter", [["timeout=3ms", `timeout=${timeout}`]])["countersDown"]!;
  expect(withTimeout("50ms").basis).toBe("calculated");
  expect(withTimeout("100ms")).toMatchObject({
    state: "passed",
    basis: "drawn",
    toExplain: {
      reason: { rule: "untested-late-fallback", params: { timeout: 0.1, limit: 0.08 } },
    },
  });
});
