import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { findSystems } from "../../../designs/task/find-systems.ts";
import { loadSystem } from "../../../designs/authoring/open/load-system.ts";
import { NO_ANSWER, answerQuestion } from "./answer-question.ts";

const ask = (slug: string, question: string, more = {}) =>
  answerQuestion(question, { system: loadSystem(PACKAGE_ROOT, slug), overrides: {}, ...more });

test.each([
  ["twitter", "how many users?", "Daily active users: 200M."],
  ["twitter", "How many followers does the biggest account have?", "celebrity: 100M"],
  ["twitter", "How many followers does a typical account have?", "per account: 200."],
  ["photo-sharing", "How many followers does a celebrity have?", "largest accounts"],
  ["twitter", "Does the author need to see their own tweet right away?", "Authors must see"],
  ["twitter", "Do we need search?", "optional to draw"],
  ["twitter", "Do we offer a public firehose to researchers?", "The closest question"],
  ["twitter", "DAU?", "Daily active users: 200M."],
  ["twitter", "what's the scale?", "Daily active users: 200M."],
  ["twitter", "how many tweets does a user post per day?", "Tweets per user per day: 5."],
  ["twitter", "how big is a tweet?", "100 B"],
  ["twitter", "how long can a tweet be?", "280 characters"],
  ["twitter", "how long do we keep tweets?", "10 years"],
  ["twitter", "what percentage of tweets have media?", "10%"],
  ["twitter", "is search in scope?", "In scope: Search tweets."],
  ["twitter", "what about retweets and likes?", "Nice to have: Retweet"],
  ["twitter", "what latency do we need?", "p99 below 200 ms"],
  ["twitter", "can users edit tweets?", "Tweets cannot be edited."],
  ["twitter", "what are the main features?", "In scope: Follow and unfollow"],
  ["twitter", "what are the non-functional requirements?", "Required: Always available."],
  ["url-shortener", "what's the read to write ratio?", "Reads per write: 100."],
  ["url-shortener", "how many URLs are shortened per day?", "closest figure I have: New links"],
  ["whatsapp", "video calls?", "out of scope"],
  ["whatsapp", "can users send videos?", "In scope: Send pictures"],
  ["netflix", "can users share videos?", "Nice to have: Share"],
  ["uber", "how many drivers?", "Active drivers: 1M."],
  ["uber", "how often do drivers send their location?", "4 s"],
])("%s: %s", (slug, question, answer) => {
  expect(ask(slug, question)).toContain(answer);
});

test.each([
  ["twitter", "can users schedule tweets?"],
  ["twitter", "how many engineers do we have?"],
  ["twitter", "should I use Kafka?"],
  ["twitter", "why?"],
  ["twitter", "???"],
  ["url-shortener", "do we need QR codes?"],
  ["uber", "can riders tip?"],
])("%s has no answer to: %s", (slug, question) => {
  expect(ask(slug, question)).toBe(NO_ANSWER);
});

test("a number of another kind is not passed off as the answer", () => {
  expect(ask("netflix", "how many titles are in the catalog?")).toContain("state an assumption");
});

test("a figure does not answer a question for yes or no", () => {
  expect(ask("payments", "Does the provider support idempotency keys?")).not.toContain("1 KB");
});

test("an estimate is not given away", () => {
  expect(ask("twitter", "how many tweets per day?")).toMatch(/^\D*yours to estimate\D*$/);
});

test("answers follow --set and the twist", () => {
  expect(ask("twitter", "how many users?", { overrides: { dau: "1M" } })).toContain(": 1M.");
  const twist = "Accounts can be private.";
  expect(ask("twitter", "any private accounts?", { twist })).toContain(twist);
  expect(ask("twitter", "can users edit tweets?", { twist })).not.toContain(twist);
});

test.each([...findSystems(PACKAGE_ROOT).keys()])(
  "%s answers each of its clarifications",
  (slug) => {
    const system = loadSystem(PACKAGE_ROOT, slug);
    for (const { ask: question, answer } of system.clarifications) {
      expect(answerQuestion(question, { system, overrides: {} }), question).toBe(answer);
    }
  },
);

test.each([...findSystems(PACKAGE_ROOT).keys()])(
  "%s answers what the interviewer invites",
  (slug) => {
    const system = loadSystem(PACKAGE_ROOT, slug);
    const answer = (question: string) => answerQuestion(question, { system, overrides: {} });
    const first = (kind: string) => system.requirements.find((it) => it.kind === kind)!.text;
    const figures = Object.values(system.assumptions);
    for (const [question, expected] of Object.entries({
      "Who uses it?": first("functional"),
      "How much?": figures[0]!.label,
      "What must never happen?": first("nonFunctional"),
    })) {
      expect(answer(question)).toContain(expected);
      expect(answer("Who uses it, how much, and what must never happen?")).toContain(expected);
    }
    for (const question of [
      "How many users?",
      "What is out of scope?",
      ...["latency", "availability", "consistency"].map((it) => `What ${it} do we need?`),
      ...figures.map(({ label }) => `${label}?`),
    ])
      expect(answer(question), question).not.toBe(NO_ANSWER);
  },
);

test("a proposed scope is answered with what it has and what it lacks", () => {
  const opening =
    "I'd cover three things: shorten a URL, redirect to it, and let it expire. Does that sound right?";
  const [agreed, missing] = ask("url-shortener", opening).split("The product also needs these:");
  expect(agreed).toMatch(/unique alias[^]*redirects[^]*expire/);
  expect(missing).toMatch(/delete a link[^]*Count clicks/);
});

test("a requirement that the candidate wants to leave out is asked for", () => {
  const reply = ask(
    "twitter",
    "I'll focus on posting tweets and the feed, and leave out search. OK?",
  );
  expect(reply).toMatch(/The product also needs these:[^]*Search tweets/);
});

test.each([
  [
    "url-shortener",
    "Can users choose their own alias? Do links expire?",
    ["Custom aliases", "Links expire"],
  ],
  [
    "twitter",
    "Is search in scope, and can users edit tweets?",
    ["Search tweets", "cannot be edited"],
  ],
  ["twitter", "I'll skip ads. How much traffic should I plan for?", ["Search tweets", "200M"]],
  ["twitter", "I assume 100M daily active users. Is that fair?", ["200M"]],
  [
    "twitter",
    "How many users? Can they schedule tweets?",
    ["200M", 'no answer to "Can they schedule tweets?"'],
  ],
  ["uber", "How many riders and drivers do we have per day?", ["100M", "Active drivers: 1M"]],
  ["uber", "What availability do we need? Is it one region or global?", ["Required:", "cities"]],
  ["uber", "How fast should matching be?", ["Required:"]],
])("%s answers all of: %s", (slug, line, answers) => {
  for (const answer of answers) expect(ask(slug, line)).toContain(answer);
});

test.each([
  ["url-shortener", "do we need analytics?"],
  ["notification-service", "are campaigns in scope?"],
  ["web-crawler", "do we recrawl pages?"],
  ["whatsapp", "do we need push notifications?"],
  ["uber", "do riders pay for the trip?"],
])("%s does not call a graded request nice to have: %s", (slug, question) => {
  const system = loadSystem(PACKAGE_ROOT, slug);
  const { neededBy = "", text } = system.requirements.find((it) => it.neededBy !== undefined)!;
  expect(system.design?.requests).toHaveProperty(neededBy);
  expect(ask(slug, question)).not.toMatch(/Nice to have|no answer/);
  expect(ask(slug, "What are the functional requirements?")).toContain(text);
});

test.each([...findSystems(PACKAGE_ROOT).keys()])(
  "%s gives no average for a maximum, and agrees with the board on what is optional",
  (slug) => {
    const system = loadSystem(PACKAGE_ROOT, slug);
    const { assumptions, design } = system;
    const answer = (question: string) => answerQuestion(question, { system, overrides: {} });
    for (const { label } of Object.values(assumptions).filter((it) =>
      it.label.startsWith("Average"),
    ))
      expect(answer(`${label.replace("Average", "What is the maximum")}?`)).not.toContain(label);
    const reply = answer("I would leave out DMs. OK?");
    expect(reply).not.toContain("Required:");
    for (const [id, { label }] of Object.entries(design!.requests))
      expect(reply.includes(`“${label}”`), id).toBe(design!.coreRequests?.includes(id) === false);
  },
);

test.each([
  ["whatsapp", "How many people are connected at the same time?", /A group has/],
  ["ticket-booking", "How many tickets can one person buy?", /In scope/],
  ["payments", "What's the longest the provider can take to answer?", /^A payment provider/],
])("%s passes off no other fact as the answer to: %s", (slug, question, other) => {
  expect(ask(slug, question)).not.toMatch(other);
});
