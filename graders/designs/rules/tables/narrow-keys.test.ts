import { describe, expect, test } from "vitest";
import { gradeChanged } from "../../../fixtures/design-sheet.ts";
import { findingsIn } from "../../../fixtures/findings.ts";
import { rulesOn } from "../../../fixtures/table-rules.ts";
import { claimLine } from "./unique-keys.ts";

const seats = (key: string, link = "booking_id"): string =>
  `events(id pk)\nseats(event_id, seat_no, status, ${link}, held_until, ${key})\nbookings(id pk, user_id, status index, idempotency_key unique)`;

describe("a key that is too narrow", () => {
  test.each([
    ["file-sync", "shares(namespaceID pk, userID index, role)"],
    ["twitter", "follows(follower pk, followee index)"],
    ["twitter", "follows(follower pk, followee pk)\nfollows_by_followee(followee pk, follower)"],
    ["twitter", "tweets(id pk, author_id unique, text)"],
    ["job-scheduler", "runs(job_id pk, scheduled_at, status)"],
    ["netflix", "positions(user_id pk, video_id, offset)"],
    ["notification-service", "preferences(user_id pk, channel, enabled)"],
    ["shopping-cart", "cart_items(cart_id pk, product_id, quantity)"],
    ["typeahead", "suggestions(phrase pk, prefix index)\nsuggestions.phrase holds the (phrases)"],
  ])("fails in %s: %s", (slug, model) => {
    expect(rulesOn(slug, model)).toContain("key-too-narrow");
  });

  test.each([
    ["file-sync", "shares(namespaceID pk, userIDs index)"],
    ["notification-service", "preferences(user_id pk, email, sms, push)"],
    [
      "uber",
      "trips(id pk, rider_id, driver_id, status)\nCREATE UNIQUE INDEX a ON trips (rider_id) WHERE status = 'open';",
    ],
    [
      "uber",
      "trips(id pk, rider_id, driver_id, status)\nCREATE UNIQUE INDEX a\n  ON trips (rider_id)\n  WHERE status = 'open';",
    ],
    ["twitter", "tweets(\nid pk,\nauthor_id, -- unique ID of the author\ntext\n)"],
    ["job-scheduler", "runs(id pk, job_id, scheduled_at (unique per job), status)"],
  ])("is not found in %s: %s", (slug, model) => {
    expect(rulesOn(slug, model)).not.toContain("key-too-narrow");
  });

  test("is asked about where the value may be generated for each row", () => {
    const on = (answer: string): string[] =>
      rulesOn("ticket-booking", `${seats("pk(seat_no), index (event_id)")}\n${answer}`);
    expect(on("")).toEqual(["ask-key-repeats"]);
    expect(on("No column of seats holds a value (rowID).")).toEqual(["key-too-narrow"]);
    expect(on("seats.seat_no holds a value (rowID).")).toEqual([]);
  });

  test.each([
    ["whatsapp", "messages(created_at pk, chat_id index, sender_id, body)", "messages"],
    ["twitter", "tweets(content_ref pk, author_id index, id)", "tweets"],
  ])("is asked about where kata has guessed what it holds, in %s: %s", (slug, model, table) => {
    expect(rulesOn(slug, model)).toContain("ask-key-repeats");
    expect(rulesOn(slug, model)).not.toContain("key-too-narrow");
    expect(rulesOn(slug, `${model}\nNo column of ${table} holds a value (rowID).`)).toContain(
      "key-too-narrow",
    );
  });

  test("says how its name was read, and its line corrects that key alone", () => {
    const model = "tweets(id pk, author unique, text)";
    const { design } = gradeChanged("twitter", { dataModel: model });
    expect(findingsIn(design!, "tables")).toMatchObject([
      { rule: "key-too-narrow", params: { readings: [{ column: "author", role: "userID" }] } },
      { rule: "ask-table" },
    ]);
    const withClaim = (column: string): string[] =>
      rulesOn("twitter", `${model}\n${claimLine("tweets", column, "rowID")}`);
    expect(withClaim("author")).not.toContain("key-too-narrow");
    expect(withClaim("id")).toContain("key-too-narrow");
  });
});
