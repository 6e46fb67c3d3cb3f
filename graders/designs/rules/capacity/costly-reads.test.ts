import { expect, test } from "vitest";
import { findingsAt, gradeChanged, gradeEdited } from "../../../fixtures/design-sheet.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";

function hotRowFindings(step: string): Diagnostic[] {
  const view = `sequenceDiagram
    Watcher->>Balancer: view
    Balancer->>API: view
    API->>Auction DB: ${step}`;
  const options = { skipsIncidents: true };
  const { design } = gradeChanged("online-auction", { requests: { view } }, options);
  return findingsAt(design!, "hotKey").filter(({ rule }) => rule === "hot-key-writes");
}

test("a read that locks a hot row has the row's limit for writes", () => {
  expect(hotRowFindings("read auctions with a lock")).toMatchObject([
    { params: { data: "auctions", perSecond: 50_000, limit: 200 } },
  ]);
  expect(hotRowFindings("read auctions")).toEqual([]);
});

function machinesOfTweets(attributes: string): number {
  const read = "Feed service->>Tweet cache: read tweets";
  const added = `Feed service->>Tweets DB: read tweets [${attributes}]\n${read}`;
  const options = { skipsIncidents: true };
  const { design } = gradeEdited("twitter", { edits: [[read, added]] }, options);
  const { shards, copies } = design!.boxes.find(({ name }) => name === "Tweets DB")!.size!;
  return shards * copies;
}

test.for(["knows=none", "where=userID:?"])("a read with %s loads every shard", (attributes) => {
  expect(machinesOfTweets(attributes)).toBeGreaterThan(2 * machinesOfTweets("knows=tweetID"));
});
