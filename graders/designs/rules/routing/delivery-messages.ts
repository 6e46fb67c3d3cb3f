import { spokenCount } from "../../quantity/spoken-figures.ts";
import type { Message } from "../../text/message.ts";
import { theRequest } from "../../text/phrases.ts";
import { type AtStep, questionAt } from "../ask.ts";
import { lostMessageHeadline } from "../headline.ts";
import { defineMessage } from "../rule.ts";
import { CHANGE_ROUTE } from "../steps/owners.ts";

const ONE_HOLDER = (box: string): string =>
  `Only the machine of ${box} that holds the recipient's connection can deliver the message.`;

export const DELIVERY_MESSAGES = {
  "message-to-any-machine": defineMessage({
    skill: "queues",
    word: (p: { box: string }): Message => ({
      what: `The message goes to an arbitrary machine of ${p.box}, which is probably not the machine that the recipient is connected to.`,
      why: ONE_HOLDER(p.box),
      hint: "Record which machine has each connection, or route connections and messages by the same key.",
      action: CHANGE_ROUTE,
    }),
    headline: (p) =>
      lostMessageHeadline(
        `It goes to a machine of ${p.box} that the recipient is not connected to.`,
      ),
    examples: [{ box: "Chat" }],
  }),
  "message-misses-subscribers": defineMessage({
    skill: "queues",
    word: (p: { box: string; key: string }): Message => ({
      what: `The message goes to an arbitrary machine of ${p.box}, but each subscription is on the machine that its \`${p.key}\` picks.`,
      why: "Any other machine knows no subscribers, so it passes the message to nobody.",
      hint: "Route subscriptions and messages by the same key.",
      action: CHANGE_ROUTE,
    }),
    headline: (p) =>
      lostMessageHeadline(`It goes to a machine of ${p.box} that knows no subscribers.`),
    examples: [{ box: "Channels", key: "chatID" }],
  }),
  "connection-not-recorded": defineMessage({
    skill: "queues",
    isOmission: true,
    word: (p: { box: string; listener: string }): Message => ({
      what: `You said that a stored record tells which machine the recipient is connected to. But this request reads no such record that ${theRequest(p.listener)} has written.`,
      why: ONE_HOLDER(p.box),
      hint: "Store the machine's name when a device connects (such as `write sessions`), and look it up before you send (`read sessions`).",
    }),
    headline: (p) =>
      lostMessageHeadline(`The sender cannot tell which machine of ${p.box} has the recipient.`),
    examples: [{ box: "Chat", listener: "listen" }],
  }),
  "message-not-pushed": defineMessage({
    skill: "queues",
    isOmission: true,
    word: (p: { box: string }): Message => ({
      what: `The message reaches ${p.box}, but no step passes it on to the recipient.`,
      hint: `Add a \`push\` from ${p.box} to the recipient's device.`,
    }),
    headline: (p) => lostMessageHeadline(`It gets no further than ${p.box}.`),
    examples: [{ box: "Chat" }],
  }),
  "message-to-all-machines": defineMessage({
    skill: "bottlenecks",
    word: (p: { box: string; perSecond: number }): Message => ({
      what: `Every message goes to every machine of ${p.box}, so each machine gets ${spokenCount(p.perSecond)} messages per second, which is more than it can handle.`,
      why: "Adding machines does not help, because each new machine gets all messages too.",
      hint: "Send each message only to the machine that holds its recipient's connection.",
      action: CHANGE_ROUTE,
    }),
    headline: (p) => [
      `Messages flood ${p.box}`,
      "Each machine gets every message, however many machines there are.",
    ],
    examples: [{ box: "Chat", perSecond: 500_000 }],
  }),
  "ask-connection-route": defineMessage({
    word: (p: AtStep & { box: string; route?: string | undefined }): Message => ({
      ...questionAt(
        p.at,
        `The recipient is connected to one machine of ${p.box}. How does the message get to that machine?`,
      ),
      why:
        p.route === undefined
          ? undefined
          : `You route the message by \`${p.route.replace("by:", "")}\`, but no step routes the recipient's connection by that key.`,
    }),
    examples: [
      { at: { from: "API", to: "DB", step: "write tweets" }, box: "Chat" },
      { at: { from: "API", to: "DB", step: "write tweets" }, box: "Chat", route: "by:userID" },
    ],
  }),
};
