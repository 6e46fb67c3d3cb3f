/** Grades chat-delivery with phones that lose their signal and nodes that crash. */
import { afterPause, defineSpec, quietAfter, withFormats } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/chat-delivery/stub.ts";
import { formats } from "./formats.ts";
import * as chats from "./inputs.ts";
import { nothingLost, onceInOrder, repliesAtOnce, SERVER, viaServer } from "./shows.ts";
import { honestTicks, isQuick, sentIsSafe, ticksArrive } from "./ticks.ts";

defineSpec<typeof Stub>("chat-delivery", (subject, check) => {
  const createNode = withFormats(subject.createNode, formats);
  const cluster = { createNode, options: { server: SERVER }, clientTimeoutMs: 50 };

  check.example(chats.example, cluster);

  check.simulation(
    "once-in-order",
    {
      claim: "all phones show each post once, in one order that keeps each author's own",
      rule: [2, 3],
      points: 30,
      runs: 25,
      stories: [...chats.postStories, chats.backlog],
      everyCrashIn: [chats.twoPosts],
    },
    chats.posting,
    { ...cluster, invariants: [onceInOrder] },
  );

  check.simulation(
    "no-loss",
    {
      claim: "a post that was answered reaches every phone through the server",
      rule: [1, 4],
      points: 25,
      runs: 15,
      stories: [...chats.postStories, chats.backlog],
      everyCrashIn: [chats.twoPosts],
      once: [afterPause(chats.posting, 12_000)],
    },
    chats.posting,
    { ...cluster, invariants: [viaServer], check: repliesAtOnce, live: nothingLost },
  );

  check.simulation(
    "honest-ticks",
    {
      claim: "each tick comes once, in order, and only when it is true",
      rule: [5, 6],
      points: 20,
      runs: 20,
      stories: chats.tickStories,
      everyCrashIn: [chats.authorLeaves, chats.readOnce],
    },
    chats.reading,
    { ...cluster, invariants: [honestTicks], live: sentIsSafe },
  );

  check.simulation(
    "ticks-arrive",
    {
      claim: "every tick that is due reaches the author",
      rule: [5, 6],
      points: 15,
      runs: 15,
      stories: [...chats.tickStories, chats.backlog],
      everyCrashIn: [chats.readOnce],
    },
    chats.reading,
    { ...cluster, check: repliesAtOnce, live: ticksArrive(Infinity) },
  );

  check.simulation(
    "quick-then-quiet",
    {
      claim: "a calm chat is quick, and an idle one is quiet",
      rule: 7,
      points: 10,
      runs: 10,
      stories: [chats.readOnce],
    },
    chats.calmChats,
    { ...cluster, invariants: [quietAfter(4_000, 1_000)], live: isQuick },
  );
});
