/** Judges `collaborative-text` by what any sequence CRDT must show, whichever order it picks. */
import fc from "fast-check";
import { call, defineSpec, equal, within } from "kata/harness";
import type * as Stub from "../../../katas/replication/collaborative-text/stub.ts";
import { longEditCases, textCases } from "./cases.ts";
import {
  alone,
  anyOrder,
  GLUED_NAMES,
  LOOKALIKE_NAMES,
  inOrder,
  NUMBERED_NAMES,
  TYPED_INTO_A_DELETE,
  words,
} from "./inputs.ts";
import * as rules from "./judges.ts";
import { type Move, type Screen, session, type Setup } from "./session.ts";

const { converges, editsLikeString, keepsOrder, keepsWords, losesNothing } = rules;
const asJson = (message: Stub.Json): Stub.Json => JSON.parse(JSON.stringify(message)) as Stub.Json;

defineSpec<typeof Stub>("collaborative-text", ({ SharedText }, check) => {
  const judgedBy = (judges: () => rules.Judge[]) => ({
    subject: (setup: Setup) => session({ SharedText }, setup),
    referee: () => {
      const all = judges();
      return (move: Move, screen: Screen) => all.forEach((judge) => judge(move, screen));
    },
  });
  const byAllRules = judgedBy(() => [editsLikeString, losesNothing, converges, keepsOrder()]);

  check.referee(
    "like-a-string",
    {
      claim: "alone, a replica behaves like a string",
      rule: 1,
      points: 10,
      runs: 40,
      cases: textCases(SharedText),
    },
    alone,
    judgedBy(() => [editsLikeString]),
  );

  check.referee(
    "converges",
    { claim: "replicas that have received everything agree", rule: 2, points: 18, runs: 50 },
    inOrder,
    judgedBy(() => [converges]),
  );

  check.referee(
    "exact-characters",
    {
      claim: "what nobody deleted remains",
      rule: 4,
      points: 12,
      runs: 40,
      once: [TYPED_INTO_A_DELETE, NUMBERED_NAMES],
    },
    inOrder,
    judgedBy(() => [losesNothing]),
  );

  check.referee(
    "keeps-order",
    { claim: "a character stays where it was typed", rule: [1, 5], points: 12, runs: 50 },
    inOrder,
    judgedBy(() => [editsLikeString, keepsOrder()]),
  );

  check.referee(
    "whole-words",
    { claim: "words that are typed at the same place do not mix", rule: 6, points: 14, runs: 50 },
    words,
    judgedBy(() => [keepsWords]),
  );

  check.referee(
    "any-delivery",
    {
      claim: "every edit comes out right, in whatever order messages arrive",
      rule: [1, 2, 3, 4, 5],
      points: 14,
      runs: 100,
      cases: longEditCases(SharedText),
    },
    anyOrder(),
    byAllRules,
  );

  check.vector(
    "small-messages",
    { claim: "long texts arrive whole, in messages that stay small", rule: [3, 7], points: 10 },
    [
      { letters: 300, typedAt: "the middle", received: "in order" },
      { letters: 100, typedAt: "the end", received: "newest first" },
    ],
    ({ letters, typedAt, received }) => {
      const [ann, ben] = [new SharedText("Ann"), new SharedText("Ben")];
      const messages: Stub.Json[] = [];
      const send = (message: Stub.Json): void => {
        const what = `characters in the message of edit ${messages.push(asJson(message))}`;
        within(JSON.stringify(message).length, 1, 500, what);
      };
      let text = "";
      for (let i = 0; i < letters; i += 1) {
        const index = typedAt === "the end" ? i : Math.floor(i / 2);
        const letter = String.fromCharCode(97 + (i % 26));
        send(ann.insert(index, letter));
        text = text.slice(0, index) + letter + text.slice(index);
      }
      for (let i = 0; i < letters - 20; i += 1) send(ann.delete(10, 1));
      // An emoji is two code units, so the "!" goes after the first one.
      const paste = `😀😀${"pasted ".repeat(50)}`;
      messages.push(asJson(ann.insert(0, paste)), asJson(ann.insert(2, "!")));
      messages.push(asJson(ann.insert(3, "")));
      if (received === "newest first") messages.reverse();
      for (const message of messages) ben.receive(message);
      const expected = `😀!${paste.slice(2)}${text.slice(0, 10)}${text.slice(-10)}`;
      const history = 'deleting all but 20 letters, pasting "😀😀pasted …" and insert(2, "!")';
      equal(ann.toString(), expected, `Ann's text after ${history}`);
      equal(ben.toString(), expected, `Ben's text after Ann's ${history}`);
    },
  );

  check.referee(
    "odd-names",
    {
      claim: "any name works",
      rule: 8,
      points: 3,
      runs: 20,
      once: [...GLUED_NAMES, LOOKALIKE_NAMES],
      polish: true,
    },
    anyOrder(fc.constant(["__proto__", "constructor", "a:b@1"])),
    byAllRules,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a text", rule: 8, points: 4, runs: 12, polish: true },
    anyOrder(undefined, 10),
    { exports: { SharedText }, subject: session },
  );

  check.refuses(
    "bad-input",
    { claim: "a bad edit is refused and changes nothing", rule: 8, points: 3, polish: true },
    {
      given: () => {
        const text = new SharedText("Ann");
        text.insert(0, "abc");
        return text;
      },
      unchanged: (text) => text.toString(),
      RangeError: [
        ...[-1, 4, 0.5, NaN].map((index) => call("insert", index, "x")),
        ...[-1, 4, 0.5].map((index) => call("delete", index, 0)),
        ...[3, -1, 0.5].map((count) => call("delete", 1, count)),
      ],
    },
  );
});
