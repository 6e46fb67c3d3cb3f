import { describe, expect, test } from "vitest";
import { parseOperations } from "../../../designs/sheet/api/parse-operations.ts";
import { shortenerSheet } from "../../../fixtures/round-sheets.ts";
import { findOperations } from "./find-operations.ts";
import { findSizes, type SizeTopic } from "./find-sizes.ts";
import { findTables } from "./find-tables.ts";

const texts = (entries: readonly { text: string }[]) => entries.map(({ text }) => text);

describe("tables", () => {
  test.each([
    ["urls(key pk, url, userId)", ["urls(key pk, url, userId)"]],
    [
      "Tables: urls(key pk, url), and users(id, name, index (name)). Both in Postgres.",
      ["urls(key pk, url)", "users(id, name, index (name))"],
    ],
    ["I'd have a links table (short_code, long_url) in DynamoDB", ["links(short_code, long_url)"]],
    ["follows(follower, followee)", ["follows(follower, followee)"]],
    ["Follow table - follower_id, followee_id", ["Follow(follower_id, followee_id)"]],
    [
      "likes(user_id, tweet_id), PK (user_id, tweet_id)",
      ["likes(user_id, tweet_id), PK (user_id, tweet_id)"],
    ],
    [
      "I'd have a hotels table with id and city, indexed by city. Then rooms with id and hotel_id.",
      ["hotels(id, city, index (city))", "rooms(id, hotel_id)"],
    ],
    [
      "Inventory has one row per night: room_id, date and price.",
      ["Inventory(room_id, date, price)"],
    ],
    [
      "Bookings has id, user_id and a token, which is unique.",
      ["Bookings(id, user_id, token unique)"],
    ],
    ["We keep one row for each night: room_id, date, price", []],
    ["User {id, name, email}", ["User(id, name, email)"]],
    [
      "messages(chat_id, ts, body) partitioned by chat_id, sorted by ts, and chats(id, name)",
      ["messages(chat_id, ts, body) partitioned by chat_id, sorted by ts", "chats(id, name)"],
    ],
    [
      "CREATE TABLE urls (key varchar(7) PRIMARY KEY, url text);",
      ["CREATE TABLE urls (key varchar(7) PRIMARY KEY, url text)"],
    ],
    [
      "urls: key pk, url, user_id; users: id, email",
      ["urls(key pk, url, user_id)", "users(id, email)"],
    ],
    ["I need a clicks table with an id, the key and a time.", ["clicks(id, key, time)"]],
    [
      "Here it is.\nusers\n- id pk\n- name\n\nurls\n- key pk\n- url",
      ["users\n- id pk\n- name", "urls\n- key pk\n- url"],
    ],
    ["Trips and drivers in Postgres, keyed by id. Live positions in Redis by geohash.", []],
    ["I'd use Redis (fast, cheap) for that", []],
    ["Two options: Postgres, or a store like Cassandra", []],
    ["createUrl(url, userId) -> key", []],
    ["urls(key pk, url", []],
  ])("%j", (message, tables) => expect(texts(findTables(message, "", true))).toEqual(tables));

  test("beside another topic, only a table with a marked key counts", () => {
    const message = "the key is hash(url, salt), kept in keys(code pk, used)";
    expect(texts(findTables(message, "", false))).toEqual(["keys(code pk, used)"]);
  });

  test("a table replaces only its own declaration, and an index replaces nothing", () => {
    const old = "CREATE TABLE urls (\n  key text,\n  url text\n);";
    const written = `${old}\nCREATE INDEX ON urls (url);\nusers(id pk, name)`;
    expect(findTables("URLs(key pk, url, owner)", written, true)[0]?.replaces).toBe(old);
    expect(findTables("add an index on users(name, id)", written, true)).toEqual([
      { part: "dataModel", text: "CREATE INDEX ON users (name, id);", replaces: "" },
    ]);
  });
});

describe("operations", () => {
  test.each([
    [
      "API: POST /urls {url, expiresAt} -> 201 {key}, and GET /{key} -> 302. That's all.",
      ["POST /urls {url, expiresAt} -> 201 {key}", "GET /{key} -> 302"],
    ],
    [
      "a post to /urls with the long URL. It returns the key.",
      ["post /urls with the long URL\n  It returns the key"],
    ],
    [
      "GET /feed?cursor=&limit= returns tweets; DELETE /tweets/{id}",
      ["GET /feed?cursor=&limit= returns tweets", "DELETE /tweets/{id}"],
    ],
    [
      "createUrl(url, expiresAt) -> key, then deleteUrl(key)",
      ["createUrl(url, expiresAt) -> key", "deleteUrl(key)"],
    ],
    ["rpc Shorten(ShortenRequest) returns (Link)", ["rpc Shorten(ShortenRequest) returns (Link)"]],
    [
      "POST /urls\nBody: {url}\n-> 201 {key}\nGET /{key}",
      ["POST /urls\nBody: {url}\n-> 201 {key}", "GET /{key}"],
    ],
    ["I would use REST, with an API key (in a header)", []],
  ])("%j", (message, operations) =>
    expect(texts(findOperations(message, "", true))).toEqual(operations),
  );

  test("a further input is added to the operation", () => {
    const written = "POST /photos {caption} -> 201 {id}";
    const [entry] = findOperations("POST /photos takes an Idempotency-Key header", written, true);
    const [operation] = parseOperations(entry!.text, 1);
    expect([entry!.replaces, operation!.output]).toEqual([written, "201 {id}"]);
    expect(operation!.input).toMatch(/caption.*Idempotency-Key/);
  });

  test("a mention leaves an operation as it is, and a new definition replaces it", () => {
    const written = "GET /urls/{key} -> 302\n// Follow a link: the key is key";
    expect(findOperations("I would rate-limit POST /urls", written, false)).toEqual([]);
    expect(findOperations("I would cache GET /urls/{key}", written, true)).toEqual([]);
    expect(findOperations("GET /urls/:id -> 301", written, false)).toEqual([
      { part: "api", text: "GET /urls/:id -> 301", replaces: "GET /urls/{key} -> 302" },
    ]);
  });
});

describe("sizes", () => {
  const sheet = shortenerSheet({ copies: "1" });
  const sizes = (message: string, topic: SizeTopic = {}) =>
    findSizes(message, sheet, topic)
      .map((it) => (it.part === "box" ? `${it.box} ${it.column}=${it.text}` : ""))
      .join(", ");
  const machines = { box: "Web", asked: ["machines"] } as const;
  const shards = { box: "MySQL", asked: ["shards", "copies"] } as const;
  const key = { box: "MySQL", asked: ["shard key"] } as const;

  test.each<[string, SizeTopic, string]>([
    ["6", machines, "Web machines=6"],
    ["about six", machines, "Web machines=6"],
    ["250K/s at 5K each is 50, so 75 with headroom", machines, "Web machines=75"],
    ["1,200 servers, to survive the loss of a zone", machines, "Web machines=1200"],
    ["4 x 3", shards, "MySQL shards=4, MySQL copies=3"],
    [
      "4 shards with 3 replicas each, partitioned by key",
      shards,
      "MySQL shards=4, MySQL copies=3, MySQL shard key=key",
    ],
    ["one shard, a primary and two replicas", shards, "MySQL shards=1, MySQL copies=3"],
    ["8 shards, RF=3", shards, "MySQL shards=8, MySQL copies=3"],
    [
      "200 shards with 3 replicas, by link id",
      shards,
      "MySQL shards=200, MySQL copies=3, MySQL shard key=link id",
    ],
    ["8 shards on user_id", shards, "MySQL shards=8, MySQL shard key=user_id"],
    ["8 shards, partitioned by hash of userID", shards, "MySQL shards=8, MySQL shard key=userID"],
    ["8 shards, 3 replicas by default", shards, "MySQL shards=8, MySQL copies=3"],
    ["8 shards, with an index on user id", shards, "MySQL shards=8"],
    ["userID", key, "MySQL shard key=userID"],
    ["add two replicas", { box: "MySQL" }, "MySQL copies=3"],
    ["I'd add a standby", { box: "MySQL" }, "MySQL copies=2"],
    [
      "Web gets 6 machines, Redis 2 shards and 2 replicas, and the database 3 replicas",
      {},
      "Web machines=6, Redis shards=2, Redis copies=2, MySQL copies=3",
    ],
    ["12 web servers", {}, "Web machines=12"],
    ["20 web servers and 3 for the counter", {}, "Web machines=20, Counter machines=3"],
    ["Like I said, by link id, so that a read stays on one shard", key, "MySQL shard key=link id"],
    ["MySQL is 1 big machine now", {}, ""],
    ["Let's shard MySQL 64 ways by link id", {}, "MySQL shards=64, MySQL shard key=link id"],
    ["Go to 40 shards on Redis, keyed by user id.", {}, "Redis shards=40, Redis shard key=user id"],
    ["Bump it from 50 to 400 then.", machines, "Web machines=400"],
    ["Redis holds the feeds of 200 followers", {}, ""],
    ["Redis helps in two ways", {}, ""],
    ["MySQL has a leader and two followers", {}, "MySQL copies=3"],
    ["6 machines", {}, ""],
    ["MySQL does not need 40 shards", {}, ""],
    ["It handles 5K requests a second", machines, ""],
    ["maybe 3, maybe 30, maybe 300", machines, ""],
    ["Not sure.", key, ""],
    ["a replica would lag", { box: "MySQL" }, ""],
  ])("%j", (message, topic, expected) => expect(sizes(message, topic)).toBe(expected));
});
