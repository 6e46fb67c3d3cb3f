import { describe, expect, test } from "vitest";
import { inBrackets, readStep } from "../../../fixtures/read-step.ts";

/** A line's reading in brackets, or else its ambiguities. */
function readingOf(line: string) {
  const reading = readStep(line);
  return reading.ambiguities.length > 0 ? reading.ambiguities : inBrackets(reading);
}

describe("a line with one reading needs no confirmation", () => {
  test.each([
    ["update audits", "write audits [mode=update]"],
    [
      "INSERT INTO orders ON CONFLICT (user_id, key) DO NOTHING",
      "write orders [guard=unique, mode=insert]",
    ],
    ["insert into links", "write links [mode=insert]"],
    ["INSERT INTO app.clicks (id, at)", "write clicks [mode=insert, set=id:?&at:?]"],
    [
      "INSERT INTO orders (id, status) VALUES (?, 'new') ON CONFLICT (id) DO NOTHING",
      "write orders [column=id, guard=unique, mode=insert, set=id:?&status:new]",
    ],
    ["insert into users on conflict do update", "write users [mode=overwrite]"],
    [
      "SELECT id, lock FROM seats WHERE seat_id = $1 FOR UPDATE",
      "read seats [guard=lock, where=seat_id:?]",
    ],
    ["SELECT * FROM tweets ORDER BY id DESC LIMIT 20", "read tweets"],
    [
      "UPDATE seats SET state='taken' WHERE seat_id='9C'",
      "write seats [mode=update, set=state:taken, where=seat_id:9C]",
    ],
    [
      "update seats set holder = :me where holder is null",
      "write seats [mode=update, set=holder:?, where=holder:null]",
    ],
    [
      "UPDATE orders SET version = version + 1 WHERE version = ?",
      "write orders [mode=update, set=version:?, where=version:?]",
    ],
    [
      "UPDATE orders SET attempts = attempts + 1 WHERE id = ? AND attempts<5",
      "write orders [column=attempts, guard=state, if=attempts < 5, mode=add, set=attempts:?, where=id:?]",
    ],
    [
      "UPDATE orders SET status = 'x' WHERE attempts<5",
      "write orders [if=attempts < 5, mode=update, set=status:x]",
    ],
    [
      "UPDATE orders SET status = 'x' WHERE status = 'a' OR status = 'b'",
      "write orders [column=status, guard=state, if=status = 'a' OR status = 'b', mode=update, set=status:x]",
    ],
    ["DELETE FROM orders WHERE id IN (1, 2)", "delete orders [if=id IN (1, 2)]"],
    [
      "UPDATE seats SET state = 'held' WHERE state != 'deleted'",
      "write seats [if=state != 'deleted', mode=update, set=state:held]",
    ],
    [
      "UPDATE seats SET state = 'held' WHERE state != 'held'",
      "write seats [column=state, guard=state, if=state != 'held', mode=update, set=state:held]",
    ],
    [
      "UPDATE seats SET state = 'held' WHERE state IN ('free', 'held')",
      "write seats [if=state IN ('free', 'held'), mode=update, set=state:held]",
    ],
    [
      "DELETE FROM orders WHERE at < now() - interval '30 days'",
      "delete orders [if=at < now() - interval '30 days']",
    ],
    [
      "UPDATE orders SET total = price + tax, at = now() + interval '1 day' WHERE id = ? && status = 'read, then delete'",
      "write orders [mode=update, set=total:?&at:?, where=id:?&status:?]",
    ],
    ["bulk index tweets\\nWHERE id = 1", "write tweets [where=id:1]"],
    ["read tweets where sent = false", "read tweets [where=sent:false]"],
    [
      "BEGIN; INSERT INTO orders; INSERT INTO outbox; COMMIT",
      "write orders [mode=insert] + write outbox [mode=insert]",
    ],
    [
      "write links [key=caller] + INSERT INTO outbox",
      "write links [key=caller] + write outbox [mode=insert]",
    ],
  ])("SQL: %s", (label, expected) => expect(readingOf(`API->DB: ${label}`)).toBe(expected));

  test.each([
    ["SET link:{key} NX EX 60", "write links [guard=unique, mode=insert, ttl=60s]"],
    ["GET link:{key}", "read links"],
    ["GET user:{id}:feed", "read feeds"],
    ["SET lock:job:12 me NX PX 500", "write lock [guard=unique, mode=insert, ttl=500ms]"],
    ["SETEX session:1 3600 token", "write session [ttl=3600s]"],
    ["ZINCRBY scores 10 player", "write scores [guard=atomic, mode=add]"],
    ["DEL link:abc", "delete links"],
    ["PUBLISH chat:1 hello", "send"],
    ["SETNX with 10s TTL", "write links [guard=unique, mode=insert, ttl=10s]"],
    ["HGET + ZCARD", "read links + read links"],
    ["SET link:1 = abc EX 600", "write links [ttl=600s]"],
    ['fetch link "q7x2"', "read links"],
    ["Check cache", "read links"],
    ["Cache lookup", "read links"],
    ["Cache the result (TTL: 60s)", "write links [ttl=60s]"],
  ])("Redis: %s", (label, expected) => expect(readingOf(`API->Redis: ${label}`)).toBe(expected));

  test.each([
    ["API->DB: Get user by email", "read users"],
    ["API->Redis: cache the link for 1 hour", "write links [ttl=1 hour]"],
    [
      "API->Redis: MULTI; INCR hits:{ip}; INCR all:{day}; EXEC",
      "write hits [guard=atomic, mode=add] + write all [guard=atomic, mode=add]",
    ],
    [
      "API->DB: if it doesn't exist, insert links",
      "write links [if=it doesn't exist, mode=insert]",
    ],
    ["API->Stripe: call with 3 retries on failure", "call [retries=3]"],
    ["Client->API: POST /pay Idempotency-Key: 42", "[key=caller]"],
    ["API->DB: check if the user exists", "read users"],
    ["API->DB: read the user's feed", "read feeds"],
    ["API->DB: add the tweet to the feeds, except for celebrities", "write feeds [except=largest]"],
    ["API->DB: with a lock, saves the order in DB", "write orders [guard=lock]"],
    ["API->DB: Update order status to PAID", "write orders [mode=update, set=status:PAID]"],
    ["API->DB: mark the tweet as sent", "write tweets [mode=update, set=sent:true]"],
    [
      "API->DB: update seats only if state is still free, and stop if no row changed",
      "write seats [mode=update, onConflict=stop, where=state:free]",
    ],
    [
      "API->DB: insert orders if not exists, on duplicate continue",
      "write orders [guard=unique, mode=insert, onConflict=continue]",
    ],
    ["API->DB: On a cache miss, fetch the link", "read links {miss=yes}"],
    ["API->DB: write links with a lock so that it is not lost", "write links [guard=lock]"],
    ["API->Kafka: send tweet event", "send"],
    ["API->Kafka: OrderPlaced event", "send"],
    ["API->Kafka: send with acks=0", "send [ack=none]"],
    [
      "API->Kafka: publish to the retry topic after 10s (key=orderId)",
      "send [after=10s, route=by:orderId]",
    ],
    ["API->Kafka: if sold out, publish Rejected", "send [if=sold out]"],
    ["Worker->Kafka: commit offset", "ack"],
    ["Worker->Kafka: delete the message", "ack"],
    ["API->DB: read tweets of the last 5 minutes", "read tweets"],
    ["Kafka->Worker: deliver clicks to every machine", "deliver [route=all]"],
    ["DB->Kafka: change data capture (Debezium)", "relay"],
    ["API->Stripe: call charge", "call"],
    ["API->Redis: subscribe to the user's channel", "deliver"],
    ["API->DB: write links in the background", "write links {async=yes}"],
    ["API->DB: insert links with auto increment id", "write links [id=counter, mode=insert]"],
    ["API->DB: write links with an auto-incrementing key", "write links [id=counter]"],
    ["API->DB: write links using AUTO_INCREMENT", "write links [id=counter]"],
    ["API->Stripe: POST /charges Idempotency-Key: order_id", "call other [key=by:order_id]"],
    ["API->Stripe: If any step fails, refund", "call other {branch=failure}"],
    ["Client->API: open websocket", "hold"],
    ["Client->API: establish a WebSocket with the session", "hold"],
    ["Client->API: send it over the open WebSocket", ""],
    ["API->Kafka: LinkShortened", "send"],
    ["API->Redis: GET q7x2", "read links"],
    ["API->DB: for each tweet, insert into feeds", "write feeds [mode=insert]"],
    ["API->Stripe: POST /charges with Idempotency-Key: {orderId}", "call other [key=by:orderId]"],
    ["API->Redis: GET link:1 (Cache-Control: public, max-age=2)", "read links [ttl=2s]"],
    ["Client->API: Hold seats", ""],
    ["Client->API: GET /feed?timeout=30", ""],
    ["Client->API: Poll every 2s", "{every=2s}"],
    ["Client->API: redirect, routed by key", "[route=by:key]"],
    ["API->Auth: get the daily report", ""],
    ["API->Auth: check if the user is banned", ""],
    ["API->API: encode(id) in base 62", ""],
    ["Client->API: balanced by the client", "[spread=client]"],
    ["API-->Client: cached in the client for 10s", "[browser=10s]"],
    ["API-->Client: 302, cached in the browser for 1 year", "[browser=1 year]"],
    ["API-->Client: 301 Moved Permanently", "[browser=forever]"],
    ["API-->Client: 303 See Other", "[browser=0s]"],
    ["API-->Client: 307 Temporary Redirect", "[browser=0s]"],
    ["API-->Client: 301, Cache-Control: max-age=60", "[browser=60s]"],
    ["API-->Client: 429, retry after 5s", ""],
  ])("%s", (line, expected) => expect(readingOf(line)).toBe(expected));
});

test.each([
  "write the link with a TTL of 1m",
  "write `links` with TTL 1m",
  "WRITES “links” (TTL=1m)",
  "write to **links**,with a 1m TTL.",
  "with a TTL of ~1m, save a link",
  "write\u00a0links with a TTL\u200b of 1m + jitter",
  "write links with a TTL of 1m // for a lock",
])("articles, quotes, inflection, spacing and order do not matter in %j", (label) =>
  expect(readingOf(`API->DB: ${label}`)).toBe("write links [ttl=1m]"),
);

test.each([
  ["0,5m", "0.5m"],
  ["1,000 s", "1000 s"],
  ["half an hour", "0.5 hour"],
  ["a minute", "1 minute"],
  ["1h 30m", "1h 30m"],
])("a TTL of %s is %s", (written, ttl) =>
  expect(readingOf(`API->DB: write links with a TTL of ${written}`)).toBe(
    `write links [ttl=${ttl}]`,
  ),
);

test("words that change nothing are listed, and the text after brackets is a comment", () => {
  expect(
    readStep("API->Kafka: publish the new order to everybody [ack=none] with a lock"),
  ).toMatchObject({
    ignored: ["new order to everybody"],
    comment: "with a lock",
  });
});

test("a line that is only BEGIN or COMMIT is no access", () => {
  expect(
    ["BEGIN", "Commit transaction"].map((it) => readStep(`API->DB: ${it}`).controls[0]?.action),
  ).toEqual(["begin", "commit"]);
});
