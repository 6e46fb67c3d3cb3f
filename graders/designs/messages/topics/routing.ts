import { count } from "../../quantity/figures.ts";
import { type Message, type Messages, inNotation } from "../message.ts";

const ONE_HOLDER = (box: string): string =>
  `A message must reach the machine of ${box} that holds the connection.`;
const CHANGE_ROUTE = { app: "To change how a step is routed, click your answer under it." };

export const ROUTING = {
  "poll-interval-missing": (): Message => ({
    what: "How often does a device ask?",
    action: {
      ...inNotation("Put the request into `loop every 30 s`, or `hold` a connection."),
      app: "Give its first step a time under “every”, or keep the connection open.",
    },
  }),
  "device-never-told": (p: { sender: string; box: string }): Message => ({
    what: `\`${p.sender}\` never reaches ${p.box}, which holds the connections.`,
    why: "No device is told.",
    hint: "Pass the news on to that box, so that it can push it.",
  }),
  "message-to-any-machine": (p: { box: string }): Message => ({
    what: `The message reaches any of the machines of ${p.box}.`,
    why: ONE_HOLDER(p.box),
    hint: "Record which machine has each connection, or route connections and messages by the same key.",
    action: CHANGE_ROUTE,
  }),
  "connection-not-recorded": (p: { box: string; listener: string }): Message => ({
    what: `This request reads no record that \`${p.listener}\` has written.`,
    why: ONE_HOLDER(p.box),
    hint: "Draw both steps, such as `write sessions` and `read sessions`.",
  }),
  "message-to-all-machines": (p: { box: string; perSecond: number }): Message => ({
    what: `Sending each message to all gives each machine of ${p.box} ${count(p.perSecond)} a second.`,
    why: "More machines do not lower that.",
    hint: "Send each message only to the machine that holds its connection.",
    action: CHANGE_ROUTE,
  }),
  "data-without-owner": (p: { box: string; data: string; reason: string }): Message => ({
    what: `Each machine of ${p.box} has its own ${p.data}, so ${p.reason}.`,
    hint: "Keep them in a store, or send all requests for one key to the same machine.",
    action: CHANGE_ROUTE,
  }),
} satisfies Messages;
