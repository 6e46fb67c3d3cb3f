import { expect, test } from "vitest";
import { judgeEnglish, stepsOf } from "../../fixtures/design-sheet.ts";
import { numberLines } from "../../designs/text/numbered-line.ts";
import { readAccesses } from "./read-access.ts";
import { readAnswers } from "../../designs/sheet/drawing/read-answers.ts";
import { readBoxes } from "../../designs/sheet/drawing/read-boxes.ts";

const follow = (steps: string, boxes = "") =>
  judgeEnglish("twitter", { boxes, requests: { follow: steps }, isUnsized: true });

test.each([
  ["| DB | sql | | 8 | 3 |", "sql", 8, 3],
  ["| DB | PostgreSQL | | | primary + 2 replicas |", "sql", 1, 3],
  ["| DB | MySQL | 1 primary, 1 standby, 2 read replicas |", "sql", 1, 4],
  ["| Tweets (Cassandra) | database | 360 | | RF=3 |", "kv", 120, 3],
  ["| Redis | | 20 | 10 |", "cache", 10, 2],
  ["| Redis | Cache | 20 |", "cache", 10, 2],
  ["| DB | sql | | auto | x2 |", "sql", undefined, 2],
  ["API | App servers | ~1.5K", "service", 1, 1_500],
  ["| **LB** | Load Balancer | 2 (active-passive) |", "balancer", 1, 2],
  ["| Events | Kafka | 6 | 128 | 3 |", "queue", 2, 3],
  ["| Files | S3 | n/a | - | many |", "object", undefined, undefined],
])("the row %s", (row, kind, shards, copies) => {
  const notes = { problems: [], remarks: [] };
  expect(readBoxes(numberLines(row, 1), notes)).toMatchObject([{ kind, shards, copies }]);
  expect(notes.problems).toEqual([]);
});

test.each([
  ["INSERT tweet", ["write tweets"]],
  ["append the tweet ID to feeds", ["write feeds"]],
  ["write tweets + outbox", ["write tweets", "write outbox"]],
  ["read follows, then write feeds (tweet)", ["read follows", "write feeds"]],
  ["check and update feeds", ["read feeds", "write feeds"]],
  ["get tweets by feed, newest first", ["read tweets"]],
  ["update the tweet index", ["write index"]],
  ["index the tweet", ["write index"]],
  ["SELECT id, text FROM tweets WHERE feed = ?", ["read tweets"]],
  ["UPDATE tweets SET a = 1, b = 2, INSERT outbox", ["write tweets", "write outbox"]],
  ["ZADD the ID to each follow's feed", ["write feeds"]],
  ["ZREVRANGEBYSCORE feed:{id}", ["read feeds"]],
  ["GET session", ["read session"]],
  ["tweets", ["undefined tweets"]],
])("the message %j", (text, accesses) => {
  const names = new Map(
    ["tweets", "feeds", "follows", "index"].map((id) => [id.replace(/s$/, ""), id]),
  );
  expect(readAccesses(text, names).map(({ verb, name }) => `${verb} ${name}`)).toEqual(accesses);
});

test("names are read through case, aliases, plurals and products, and replies are no calls", () => {
  const verdict = follow(
    `actor U as User
     participant f as FEED SERVICES
     U->>+f: POST /follows
     f->>postgres: INSERT follower
     postgres->>f: ok
     f—>>U: 204
     f->>FollowCache: DEL follows`,
    "| Follows DB | Postgres |",
  );
  expect(stepsOf(verdict, "follow")).toEqual([
    "User calls Feed service",
    "Feed service writes follows to Follows DB",
    "Feed service deletes follows from Follow cache (not waited for)",
  ]);
});

test("a message without a verb or a listed name gets the only reading that is left", () => {
  const requests = {
    follow: "Client->>Feed service: a\nFeed service->>Follows DB: follows",
    view: "Client->>CDN: read media\nCDN->>Media store: GetObject",
  };
  const verdict = judgeEnglish("twitter", { requests });
  expect([stepsOf(verdict, "follow")[1], stepsOf(verdict, "view")[1]]).toEqual([
    "Feed service writes follows to Follows DB",
    "CDN reads media from Media store (on a miss: 5%)",
  ]);
});

test("an answer inside one branch does not end the waiting in the rest", () => {
  const steps = `Client->>Feed service: follow
    opt invalid
      Feed service-->>Client: 400
    end
    Feed service->>Follows DB: write follows`;
  expect(stepsOf(follow(steps), "follow").at(-1)).toBe("Feed service writes follows to Follows DB");
});

test("a consumer that pulls, or that is drawn as a job, is part of the request", () => {
  const post =
    "Client->>Tweet service: post\nTweet service->>Tweets DB: write tweets\nTweet service-)Kafka: publish";
  const consumer =
    "Fan-out->>Kafka: poll\nKafka-->>Fan-out: event\nFan-out->>Follows DB: read follows\nFan-out->>Feed cache: write feeds";
  const inOne = stepsOf(
    judgeEnglish("twitter", { requests: { post: `${post}\n${consumer}` } }),
    "post",
  );
  expect(inOne.slice(3)).toEqual([
    "Kafka delivers to Fan-out (not waited for)",
    "Fan-out reads follows from Follows DB (not waited for)",
    "Fan-out writes feeds to Feed cache (×200, not waited for)",
  ]);
  expect(stepsOf(judgeEnglish("twitter", { requests: { post }, jobs: consumer }), "post")).toEqual(
    inOne,
  );
});

test.each([
  [
    "Client->>Feed service: a\nFeed service->>DB: write follows",
    { rule: "box-name-ambiguous", params: { boxes: ["Tweets DB", "Follows DB"] } },
  ],
  [
    "Client->>Feed service: a\nFeed service->>Spare DB: query",
    {
      rule: "english-step-unclear",
      params: { data: expect.arrayContaining(["tweets", "follows"]) },
    },
  ],
  [
    "Client->>Gateway: a\nFeed service->>Follows DB: write follows\nFeed service->>Kafka: b",
    { rule: "step-from-uncalled-box", params: { box: "Feed service" } },
  ],
  [
    "Client->>Feed service: a\nFeed service->>Follows DB: write follows\nFollows DB->>Tweets DB: replicate follows",
    { rule: "english-step-to-replica" },
  ],
  ["opt miss\nClient->>Feed service: a", { rule: "block-unclosed" }],
  ["Client->>Feed service->>Follows DB: a", { rule: "step-has-several-arrows" }],
  ["flowchart LR\nClient --> Gateway\nGateway --> DB", { rule: "diagram-of-other-kind" }],
  [
    '{ "type": "excalidraw", "version": 2, "elements": [] }',
    { rule: "diagram-is-drawing", params: { format: "excalidraw" } },
  ],
])("one slip gives one message: %j", (steps, problem) => {
  const { problems, checks, missedGates } = follow(steps);
  expect(problems).toMatchObject([problem]);
  expect([checks, missedGates]).toEqual([[], ["reading"]]);
});

test("a design beyond the limits is refused", () => {
  expect(follow("Client->>Gateway: a\n".repeat(101)).problems).toMatchObject([
    { rule: "too-many-steps", params: { max: 100 } },
  ]);
});

test.each([
  ["### `paging`: How?\n- [ ] a. One\n- [x] b. Two", ["b"]],
  ["### Paging\n* [ X ] a) One\n- [✓] **c.** Three", ["a", "c"]],
  ["### `paging`: How?\n- [ ] a. One\nAnswer: B", ["b"]],
  ["paging: c", ["c"]],
  ["### `paging`: a question?\n- [ ] a. One", []],
])("the answer in %j", (text, letters) => {
  expect(readAnswers(numberLines(text, 1), ["paging"], []).get("paging")?.letters).toEqual(letters);
});
