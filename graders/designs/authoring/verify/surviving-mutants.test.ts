import { describe, expect, test } from "vitest";
import { answerMutants } from "../../../fixtures/answer-mutants.ts";
import { matrixRows } from "../../../fixtures/matrix.ts";
import { fateOf } from "./surviving-mutants.ts";

/** Mutants that break a guarantee in a way that is easy to miss. */
const HARMFUL = {
  uber: [
    "finish: `deliver` from Kafka to Payment worker is deleted",
    "Ask the next driver: `loop every 1s` of Matcher takes 1000 times as long",
    "Ask the next driver: `read sessions` from Matcher to Sessions is deleted",
    "Ask the next driver: the call from Matcher to Socket servers has `route=any`",
    "listen: `write sessions` from Socket servers to Sessions is deleted",
    "book: `read sessions` from Matcher to Sessions is deleted",
    "book: `push` from Socket servers to Driver is deleted",
    "`drivers` has no column `status`",
    "accept: `update drivers + update trips` is split into two transactions",
    "book: `update drivers + update trips` is split into two transactions",
    "book: the update of `trips` does not test `status = 'requested'`",
    "Ask the next driver: the update of `trips` does not test `status = 'requested'`",
    "accept: the update of `drivers` does not test `currentTripID = :tripId`",
    "finish: `write trips + write assignments + write outbox` is split into two transactions",
    "`payments` has no column `status`",
    "`positions` has no column `cell`",
  ],
  whatsapp: ["sync: `read messages` from API servers to Messages DB is deleted"],
  "url-shortener": [
    "redirect: `write links` from Web servers to Redis has `ttl=forever`",
    "`clicks` has no column `total`",
  ],
  twitter: [
    "post: `deliver` from Kafka to Fan-out is deleted",
    "post: `write attempts` from Tweet service to Tweets DB is deleted",
    "post: `write attempts` from Tweet service to Tweets DB has `key=none`",
    "post: Tweet service does not wait for `write attempts`",
    "`attempts` has no column `clientId`",
    "post: `write celebrityTweets` from Fan-out to Feed cache is deleted",
    "feed: `read celebrityTweets` from Feed service to Feed cache is deleted",
    "post: Fan-out does not wait for `write celebrityTweets`",
  ],
  "online-auction": [
    "`auctions` has no `index (status, endsAt)`",
    "`auctions` has no column `status`",
    "bid: `insert bids` leaves its transaction",
    "bid: the steps in `loop every 1s` of Stream servers run at once",
  ],
  "top-k": [
    "view: `send` from Playback to View log has `route=any`",
    "Publish the lists: the call from Ranker to Counter is deleted",
    "Publish the lists: the call from Ranker to Counter has `route=any`",
    "Move the windows: `loop every 1m` of Counter takes 1000 times as long",
    "Move the windows: the job `loop every 1m` of Counter is deleted",
    "Move the windows: `read counts` from Counter to Counts DB is deleted",
    "Move the windows: `write counts` from Counter to Counter is deleted",
    "`counts` has no column `startsAt`",
    "`counts` has no column `videoID`",
    "`counts` has no column `views`",
    "view: `write counts` from Counter to Counts DB has `mode=overwrite`",
    "`offsets` has no column `offset`",
  ],
};

/** Mutants that can break a guarantee and still pass. */
const KNOWN_GAPS = {
  uber: [
    "Ask the next driver: the update of `drivers` does not test `currentTripID = :currentTripID`",
  ],
  twitter: ["`feedEntries` has no column `userID`"],
  whatsapp: [
    "send: Chat servers does not wait for `delete inbox`",
    "send: `delete inbox` from Chat servers to Inbox DB is deleted",
  ],
  netflix: ["upload: Studio does not wait for `write originals`"],
  "url-shortener": ["redirect: `write links` from Web servers to Redis is deleted"],
  "top-k": [
    "Roll up hours and days: `loop every 1h` of Counter takes 1000 times as long",
    "Roll up hours and days: the job `loop every 1h` of Counter is deleted",
    "Roll up hours and days: `read counts` from Counter to Counts DB is deleted",
    "Roll up hours and days: Counter does not wait for `write counts`",
    "Roll up hours and days: `write counts` from Counter to Counts DB is deleted",
  ],
  "online-auction": [],
  "online-judge": [
    "submit: Judges does not wait for `write submissions`",
    "Repair the ranking: `loop every 10s` of Ranker takes 1000 times as long",
    "Repair the ranking: the job `loop every 10s` of Ranker is deleted",
    "Repair the ranking: `read submissions` from Ranker to Main DB is deleted",
    "Repair the ranking: `write standings` from Ranker to Ranking is deleted",
    "`submissions` has no column `submissionID`",
    "`submissions` has no `index (contestID, userID)`",
    "`standings` has no column `score`",
    "`standings` has no column `version`",
  ],
  "doc-assistant": [
    "ask: `write actions` from Assistant to Chat DB has `state=done`",
    "revoke: `write chunks` from Indexer to Index is deleted",
    "`chunks.docID` loses `index`",
    "`chunks` has no column `version`",
    "`chunks` has no column `readers`",
    "`usage` has no column `messageID`",
  ],
};

/** Mutants that pass because a sound design can have the same diagram, e.g. if a token holds the user's groups. */
const AMBIGUOUS: Record<string, string[]> = {
  uber: [
    "book: `deliver` from Kafka to Matcher is deleted",
    "accept: the update of `trips` does not test `status = 'offered'`",
    "Ask the next driver: `read positions` from Matcher to Geo index is deleted",
  ],
  netflix: ["upload: `write pieces` from Transcoder to Catalog DB is deleted"],
  "online-judge": [
    "submit: `write submissions` from API to Main DB has `key=none`",
    "submit: `write submissions` from Judges to Main DB has `guard=check`",
    "submit: `write standings` from Judges to Ranking is deleted",
    "Repair the ranking: Ranker does not wait for `write standings`",
    "Repair the ranking: `write standings` from Ranker to Ranking has `guard=check`",
    "`submissions` has no `index (status, receivedAt)`",
  ],
  "doc-assistant": [
    "ask: `read groups` from Assistant to Documents DB is deleted",
    "ask: `read permissions` from Assistant to Documents DB is deleted",
    "ask: `write actions` from Assistant to Chat DB is deleted",
    "ingest: `write permissions` from Ingest service to Documents DB is deleted",
    "act: `read actions` from Assistant to Chat DB is deleted",
  ],
};

/** Mutants that lose points but pass, because no challenge depends on the column. */
const FORMALITIES: Record<string, string[]> = {
  twitter: ["`tweets` has no column `content`"],
  whatsapp: ["`messages` has no column `content`", "`messages` has no column `senderID`"],
  netflix: ["`positions` has no column `offsetSeconds`"],
  "url-shortener": ["`links` has no column `originalURL`", "`links` has no column `userID`"],
  "online-judge": ["`submissions` has no column `problemID`"],
  "doc-assistant": ["`chunks` has no column `docID`"],
};

describe.each(Object.entries(HARMFUL))("%s", (slug, titles) => {
  const mutants = answerMutants(slug);

  test.each(titles)("fails without a question if %s", (title) => {
    const found = mutants.filter((it) => it.title === title);
    expect(found.map((it) => [it.excuse, fateOf(it)])).toEqual([[undefined, "killed"]]);
  });
});

const { "online-judge": judgeGaps, ...otherGaps } = KNOWN_GAPS;

test.each(
  matrixRows<[string, string[]]>({
    always: [["online-judge", judgeGaps]],
    others: Object.entries(otherGaps),
  }),
)("only the known mutants of %s survive", (slug, gaps) => {
  const survivors = answerMutants(slug).filter((it) => fateOf(it) === "survives");
  expect(survivors.map(({ title }) => title).toSorted()).toEqual(
    [...gaps, ...(AMBIGUOUS[slug] ?? []), ...(FORMALITIES[slug] ?? [])].toSorted(),
  );
});

test.each([
  ["listen: `hold` from Load balancer to Socket servers is deleted", "unreadable"],
  ["`trips` has no column `tripID`", "questioned"],
  ["Ask the next driver: the call from Matcher to Socket servers is deleted", "questioned"],
  ["`customers.email` loses `unique`", "excused"],
])("it is no kill if %s", (title, fate) => {
  expect(fateOf(answerMutants("uber").find((it) => it.title === title)!)).toBe(fate);
});

test("a missing column that a statement needs leaves the auction open", () => {
  const title = "`auctions` has no column `priceMinor`";
  expect(fateOf(answerMutants("online-auction").find((it) => it.title === title)!)).toBe(
    "questioned",
  );
});

test.each([
  "reserve: the update of `seats` does not test `(status = 'free' or (status = 'held' and heldUntil < now()))`",
  "buy: the update of `seats` does not test `bookingID = :holdId`",
  "buy: `write seats` from Booking service to Booking DB is deleted",
])("ticket booking fails without a question if %s", (title) => {
  expect(fateOf(answerMutants("ticket-booking").find((it) => it.title === title)!)).toBe("killed");
});
