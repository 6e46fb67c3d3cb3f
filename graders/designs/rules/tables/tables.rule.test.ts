import { describe, expect, test } from "vitest";
import { gradeChanged } from "../../../fixtures/design-sheet.ts";
import { findingsIn } from "../../../fixtures/findings.ts";
import { rulesOn } from "../../../fixtures/table-rules.ts";

const seats = (key: string, link = "booking_id"): string =>
  `events(id pk)\nseats(event_id, seat_no, status, ${link}, held_until, ${key})\nbookings(id pk, user_id, status index, idempotency_key unique)`;
const hotel = (columns: string): string =>
  `hotels(id pk, city index)\ninventory(room_type_id pk, night pk, total${columns})\nbookings(id pk, guest_id, room_type_id, check_in, idempotency_key unique)`;
const links = (columns: string): string =>
  `users(id pk)\nlinks(${columns}, long_url, user_id, expires_at)`;
const REVIEWS = "businesses(id pk, location, category)\nreviews(id pk, business_id, user_id, stars";

describe("uniqueness", () => {
  test("that a step relies on is asked about if only an ID is unique", () => {
    const on = (rest: string): string[] => rulesOn("proximity-service", `${REVIEWS}${rest}`);
    expect(on(", index (business_id))")).toEqual(["ask-id-source"]);
    expect(on(", index (business_id))\nNo column of reviews holds an ID (stableID).")).toEqual([
      "no-key-refuses-duplicate",
    ]);
    expect(on(", unique (business_id, user_id))")).toEqual([]);
  });

  test("of a short key or a username is required", () => {
    const model = links("id pk, code index, clicks");
    expect(rulesOn("url-shortener", model)).toEqual(["ask-identity"]);
    expect(rulesOn("url-shortener", `${model}\nNo column of links holds it (uniqueness).`)).toEqual(
      ["identity-not-unique"],
    );
    expect(rulesOn("multi-region-database", "usernames(id pk, username index, user_id)")).toContain(
      "ask-identity",
    );
  });

  test("cannot come from a table that the request does not write", () => {
    const dataModel = "trips(id pk, rider_id, driver_id, status)\ncoupons(stamp unique)";
    const { questions } = gradeChanged("uber", { dataModel }).design!;
    const answers = questions.flatMap(({ choices }) => choices.map(({ answer }) => answer));
    expect(answers).toContain("column=id");
    expect(answers).not.toContain("column=stamp");
  });
});

test.each([
  ["payments", "payments(id pk, amount TYPE, status)", "double", "bigint", "money-inexact"],
  ["twitter", "tweets(id TYPE pk, author_id, text)", "int32", "bigint", "id-too-small"],
])("in %s, %s fails as %s but not as %s", (slug, model, unfit, fit, rule) => {
  expect(rulesOn(slug, model.replace("TYPE", unfit))).toContain(rule);
  expect(rulesOn(slug, model.replace("TYPE", fit))).not.toContain(rule);
});

test.each([
  [
    "twitter",
    "tweets(id int pk, author_id, text)\ntweets.id",
    "narrowNumber",
    "wideNumber",
    "id-too-small",
  ],
  [
    "photo-sharing",
    "posts(id pk, owner_id, image bytea)\nposts.image",
    "wholeFile",
    "smallValue",
    "file-in-row",
  ],
])("in %s, %j fails only on the answer %s", (slug, model, unfit, fit, rule) => {
  const on = (claim: string): string[] =>
    rulesOn(slug, `${model} holds this (${claim}).`).filter(
      (it) => it === rule || it === "ask-column-content",
    );
  expect([on("open"), on(unfit), on(fit)]).toEqual([["ask-column-content"], [rule], []]);
});

test("a 16-bit ID is too small", () => {
  const model = "tweets(id int16 pk, author_id index, text)";
  expect(rulesOn("twitter", model)).toContain("id-too-small");
});

test("a column is missing only if kata is sure of the others, and it says how it has read them", () => {
  const findings = (dataModel: string) =>
    findingsIn(gradeChanged("twitter", { dataModel }).design!, "tables");
  expect(findings("tweets(id pk, text_by)")[0]).toMatchObject({
    rule: "ask-table-column",
    params: { role: "userID" },
  });
  expect(findings("tweets(id pk, text)")[0]).toMatchObject({
    rule: "column-missing",
    params: { readings: expect.arrayContaining([expect.objectContaining({ column: "text" })]) },
  });
});

test("an integer that is said to have 64 bits is wide enough", () => {
  const rules = rulesOn(
    "twitter",
    "tweets(\nid integer (64-bit Snowflake) pk,\nauthor_id index,\ntext\n)",
  );
  expect(rules).toEqual(["ask-table"]);
});

test("a row may be named by several columns instead of an ID, but not by a time", () => {
  const asksForId = (key: string): boolean =>
    gradeChanged("file-sync", {
      dataModel: `files(folder_id, path, saved_at, size, ${key})`,
    }).design!.questions.some(
      ({ params }) => params !== undefined && "holds" in params && params.holds === "the file's ID",
    );
  expect([asksForId("pk (folder_id, path)"), asksForId("pk (folder_id, saved_at)")]).toEqual([
    false,
    true,
  ]);
});

test("a column that serves as the idempotency key costs no points for its name", () => {
  const dataModel = `customers(id pk, name, email)
drivers(id pk, name, email, status, offer_expires_at index)
trips(id pk, rider_id, driver_id index, source, destination, status index, fare, requested_at, idempotency_key unique)
payments(id pk, ride_id unique, amount, status)`;
  const { entities } = gradeChanged("uber", {
    dataModel: `${dataModel}\npositions(driver_id pk, cell index, lat, lon)`,
  }).dataModel;
  expect(entities.find(({ id }) => id === "payments")).toMatchObject({
    credit: 1,
    missingColumns: [],
  });
});

test("a role that rests on no usual name is reported, until the candidate states it", () => {
  const readingsOn = (dataModel: string) =>
    gradeChanged("twitter", { dataModel }).dataModel.entities.flatMap(({ readings }) => readings);
  const model = "tweets(id pk, author_id, tweet)";
  expect(readingsOn(model)).toMatchObject([{ column: "tweet", role: "content" }]);
  expect(readingsOn(`${model}\ntweets.tweet holds the content.`)).toEqual([]);
});

test("a table with all of an entity's columns needs no usual name", () => {
  const model =
    "users(id pk)\ntweets(id pk, author_id index, text)\narcs(follower_id pk, followee_id pk, index (followee_id))";
  expect(rulesOn("twitter", model)).toEqual([]);
});

test("a typed column under a bare name begins that table", () => {
  const model =
    "URL\nHash: varchar(16) PK\nOriginalURL: text\nExpirationDate: datetime\nUserID: int\nClicks: int\n\nUser\nUserID: int PK";
  expect(rulesOn("url-shortener", model)).toEqual([]);
});

test("the idempotency key's column is not asked for before its table is known", () => {
  const { questions } = gradeChanged("uber", {
    dataModel: "hails(id pk, who, stamp unique)",
  }).design!;
  expect(questions.filter(({ choices }) => choices.length < 2)).toEqual([]);
  expect(questions.map(({ rule }) => rule)).toContain("ask-table");
});

test("a unique column that only resembles an idempotency key is asked about, once for its table", () => {
  const dataModel = "notifications(id pk, user_id, status, client_user_id unique)";
  const asked = (): unknown[] =>
    gradeChanged("notification-service", { dataModel }).design!.questions.filter(({ choices }) =>
      choices.some(({ answer }) => answer === "column=client_user_id"),
    );
  expect(asked()).toHaveLength(1);
});

test.each(["fee_percent", "total_weight", "total_duration"])("%s is no money", (name) => {
  expect(
    rulesOn("payments", `payments(id pk, amount bigint, status, ${name} float)`),
  ).not.toContain("money-inexact");
});

test("packed bits are no media", () => {
  const dataModel = `${hotel(", sold, price")}\navailability(destination pk, night pk, packed bytea)`;
  expect(gradeChanged("hotel-booking", { dataModel }).reached).toBe(true);
});

describe("what the requests need", () => {
  test("includes a table for data that a step reads from a database", () => {
    expect(rulesOn("url-shortener", links("code pk"))).toEqual(["ask-table"]);
    expect(rulesOn("url-shortener", `${links("code pk")}\nNo table holds the clicks.`)).toEqual([
      "table-absent",
    ]);
  });

  test("includes a price, in the inventory or beside it", () => {
    expect(rulesOn("hotel-booking", hotel(""))).toEqual(["column-missing"]);
    expect(rulesOn("hotel-booking", `${hotel("")}\nroom_types(id pk, base_price)`)).toEqual([]);
  });

  test("includes a user's chats, unless an inbox has their messages", () => {
    const dataModel = "members(chat_id pk, user_id pk)";
    const sync =
      "Recipient->>Load balancer: sync\nLoad balancer->>API servers: sync\nAPI servers->>Messages DB: read messages";
    const { questions } = gradeChanged("whatsapp", { dataModel, requests: { sync } }).design!;
    expect(questions.map(({ rule }) => rule)).toContain("ask-lookup");
    expect(rulesOn("whatsapp", dataModel)).not.toContain("ask-lookup");
  });

  test("includes a link between bookings and seats", () => {
    const model = seats("pk(event_id, seat_no)", "tier");
    expect(rulesOn("ticket-booking", model)).toEqual(["ask-link"]);
    expect(rulesOn("ticket-booking", `${model}\nsold(booking_id pk, seat_no pk)`)).toEqual([]);
  });

  test("fails without such a link, if no column could be it", () => {
    const model = seats("pk(event_id, seat_no)").replace("booking_id, ", "");
    expect(rulesOn("ticket-booking", model)).toEqual(["link-missing"]);
  });

  test.each([
    ["twitter", "tweets(id pk, user_id, text, idempotency_key, unique (user_id, idempotency_key))"],
    ["shopping-cart", "carts(id pk, user_id)\ncart_items(id pk, cart_id, product_id, quantity)"],
    ["typeahead", "suggestions(id pk, prefix, phrases)"],
  ])("includes a key for a read in %s: %s", (slug, model) => {
    expect(rulesOn(slug, model)).toContain("ask-lookup");
  });
});

describe("a sound model", () => {
  test("loses no points for the names of minor columns", () => {
    const dataModel =
      "users(id pk, moniker)\ntweets(id pk, author_id index, tweet, born)\nfollows(follower pk, followee pk, index (followee))";
    const { reached, dataModel: verdict } = gradeChanged("twitter", { dataModel });
    expect([reached, verdict.points]).toEqual([true, 10]);
  });

  test("may keep the end of a hold in a table of holds", () => {
    const dataModel = `${seats("pk(event_id, seat_no)").replace("held_until", "version")}\nholds(id pk, seat_no, expires_at)`;
    const { questions } = gradeChanged("ticket-booking", {
      dataModel,
      skipsScenarios: true,
    }).design!;
    expect(questions).toEqual([]);
  });
});

test("a name that is unique only within a region prevents a pass", () => {
  const dataModel =
    "records(userID pk, version, data, homeRegion)\nusernames(username pk, region pk, userID)";
  const { design } = gradeChanged("multi-region-database", { dataModel });
  expect(findingsIn(design!, "tables")).toContainEqual(
    expect.objectContaining({ rule: "identity-not-unique", isGate: true }),
  );
});
