import { describe, expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { loadSystem } from "../../authoring/open/load-system.ts";
import { judgeDataModel } from "../../rules/tables/grade-tables.ts";
import { bindModel } from "./bind-model.ts";
import { readEntities } from "./parse-entities.ts";

const { entities } = loadSystem(PACKAGE_ROOT, "twitter");
const judge = (text: string) => judgeDataModel(bindModel(text, 1, entities));

describe("tweets and follows in each notation", () => {
  test.each([
    [
      "SQL with separate key clauses",
      `CREATE TABLE public.tweets
(
  id BIGINT, -- snowflake, sorts by time
  author_id BIGINT NOT NULL,
  body VARCHAR(280),
  created_at TIMESTAMP DEFAULT now(),
  CONSTRAINT pk_tweets PRIMARY KEY (id)
);
CREATE TABLE \`follows\` (follower_id BIGINT, followee_id BIGINT);
ALTER TABLE follows ADD PRIMARY KEY (follower_id, followee_id);`,
    ],
    [
      "CQL",
      `CREATE TABLE tweets_by_user (user_id uuid, tweet_id timeuuid, text text, created_at timestamp,
  PRIMARY KEY ((user_id), tweet_id)) WITH CLUSTERING ORDER BY (tweet_id DESC);
CREATE TABLE user_follows (follower_id uuid, followed_id uuid, PRIMARY KEY (follower_id, followed_id));`,
    ],
    [
      "Prisma",
      `datasource db {
  provider = "postgresql"
}
model Tweet {
  id        BigInt   @id @default(autoincrement())
  author    User     @relation(fields: [authorId], references: [id])
  authorId  BigInt
  text      String
  likes     Like[]
  createdAt DateTime @default(now())
}
model Follow {
  followerId  BigInt
  followingId BigInt
  @@id([followerId, followingId])
}`,
    ],
    [
      "DBML",
      `Table tweets {
  tweet_id bigint [pk, increment]
  user_id bigint [ref: > users.id]
  content text [note: 'at most 280']
  created_at timestamp
}
Table follows as F {
  follower_id bigint
  followee_id bigint
  indexes {
    (follower_id, followee_id) [pk]
  }
}
Ref: follows.follower_id > users.id`,
    ],
    [
      "TypeScript",
      `export interface Tweet {
  readonly id: string;
  authorId: string;
  text: string;
  media?: { url: string; type: string }[];
  createdAt: Date;
}
type Follow = {
  followerId: string; // partition key
  followeeId: string; // sort key, part of the primary key
};`,
    ],
    [
      "documents",
      `// tweets collection
{
  "_id": ObjectId("65a1"),
  "userId": 42,
  "text": "Hello, world",
  "createdAt": ISODate("2026-01-01")
}

db.follows.insertOne({ _id: 1, followerId: 42, followeeId: 7 })`,
    ],
    [
      "Mongoose",
      `const tweetSchema = new mongoose.Schema({
  _id: ObjectId,
  author: { type: ObjectId, ref: "User" },
  body: { type: String, required: true },
  createdAt: Date,
});
follows: { _id, follower, followee }`,
    ],
    [
      "proto",
      `message Tweet {
  int64 id = 1;
  int64 user_id = 2;
  string text = 3;
  Timestamp created_at = 4;
}
message Follow { int64 id = 1; int64 follower_id = 2; int64 followee_id = 3; }`,
    ],
    [
      "an erDiagram",
      `erDiagram
  USER ||--o{ TWEET : posts
  TWEET {
    bigint id PK
    bigint user_id FK "author, not null"
    varchar(280) text
    datetime created_at
  }
  FOLLOW {
    bigint follower_id PK, FK
    bigint followee_id PK, FK
  }`,
    ],
    [
      "bullets under names",
      `### 1. Tweets table (Cassandra)
- \`tweet_id\` (UUID, PK)
- user_id: bigint, the author
- content - up to 280 characters
- created_at

**Follows**:
* follower_id, followee_id
* Primary key: (follower_id, followee_id)`,
    ],
    [
      "bare lines under names",
      "Tweet\nid PK\nuser id\ntext\ncreated at\n\nFollow\nfollower_id PK\nfollowee_id PK",
    ],
    [
      "a list under a title",
      `Core entities:
1. Post (DynamoDB): id, authorId, content, createdAt
2. Follow — followerId (PK), followeeId (PK)`,
    ],
    [
      "a table for each",
      `## Tweets Table

Holds all tweets, one row each.

| Column | Type | Notes |
| --- | --- | --- |
| tweetID | UUID | Unique identifier of a tweet |
| userID | UUID | |
| content | text | |
| createdAt | timestamp | |

Table: follows
| field | type | key |
| --- | --- | --- |
| followerID | UUID | PK |
| followeeID | UUID | PK |`,
    ],
    [
      "one long table",
      `| Table | Column | Type |
| --- | --- | --- |
| tweets | id | bigint |
| | user_id | bigint |
| tweets | text | text |
| | created_at | timestamp |
| follows | follower_id | bigint PK |
| | followee_id | bigint PK |`,
    ],
    [
      "a row for each",
      `| entity | store | fields | PK |
| --- | --- | --- | --- |
| tweets | Cassandra | tweet_id, user_id, text, created_at | tweet_id |
| follows | MySQL | follower_id, followee_id | both |`,
    ],
    [
      "sentences",
      "A tweets table with id, author_id, text and created_at.\nEach follow has id, follower_id and followee_id.",
    ],
  ])("%s", (_, text) => {
    const { entities: verdicts, unused, remarks } = judge(text);
    const complete = { missingColumns: [], missingKeys: [], credit: 1 };
    expect(verdicts.filter(({ line, required }) => required && line !== undefined)).toMatchObject([
      { id: "tweets", ...complete },
      { id: "followers", ...complete },
    ]);
    expect(unused).toEqual([]);
    expect(remarks.filter(({ params }) => JSON.stringify(params ?? {}).includes("likes"))).toEqual(
      [],
    );
  });
});

test("a table serves one entity, even if it has the columns of another", () => {
  const { entities: verdicts } = judge("tweets(tweet_id pk, user_id, content, created_at)");
  expect(verdicts.filter(({ credit }) => credit > 0).map(({ id }) => id)).toEqual(["tweets"]);
});

test("in a problem that asks nothing about its tables, one table of everything serves one entity", () => {
  const unasked = entities.map((entity) => ({
    ...entity,
    columns: entity.columns.map((column) => ({ ...column, holds: undefined })),
  }));
  const table = "stuff(id pk, user_id, follower_id, followee_id, name, content, created_at)";
  const verdict = judgeDataModel(bindModel(table, 1, unasked));
  expect(verdict.entities.filter(({ credit }) => credit > 0)).toHaveLength(1);
  expect(verdict.entities.some(({ merged }) => merged)).toBe(true);
});

test("names without columns earn less than a third", () => {
  const { points } = judge("Entities:\n- User\n- Tweet\n- Follow\n- Timeline");
  expect(points).toBeCloseTo(15 * 0.6 * 0.5);
});

test.each([
  ["bucket:{user_id} -> {tokens, last_refill}", ["user_id", "tokens", "last_refill"]],
  ["interface Domain { name: string /* pk */; robots: string }", ["name", "robots"]],
])("%s keeps every field", (text, names) => {
  expect(readEntities(text, 1).entities[0]?.columns.map(({ name }) => name)).toEqual(names);
});
