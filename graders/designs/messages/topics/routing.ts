import { count } from "../../quantity/figures.ts";
import { type Message, type Messages, inNotation } from "../../text/message.ts";
import { capitalized, theRequest } from "../../text/phrases.ts";

const ONE_HOLDER = (box: string): string =>
  `Only the machine of ${box} that holds the recipient's connection can deliver the message.`;
const CHANGE_ROUTE = { app: "To change how a step is routed, click your answer under it." };

export const ROUTING = {
  "poll-interval-missing": (): Message => ({
    what: "How does a device learn of an update: does it keep a connection open, or does it poll? If it polls, how often?",
    action: {
      ...inNotation("Put the request into `loop every 30 s`, or `hold` a connection."),
      app: "Select the first step. Enter a time under “Runs every”, or press “Change step” and keep the connection open.",
    },
  }),
  "device-never-told": (p: { sender: string; box: string }): Message => ({
    what: `${capitalized(theRequest(p.sender))} never reaches ${p.box}, where the devices keep their connections open.`,
    why: "The devices therefore never get the update.",
    hint: "Pass the update on to that box, which can then push it to the devices.",
  }),
  "message-to-any-machine": (p: { box: string }): Message => ({
    what: `The message goes to an arbitrary machine of ${p.box}, which is probably not the machine that the recipient is connected to.`,
    why: ONE_HOLDER(p.box),
    hint: "Record which machine has each connection, or route connections and messages by the same key.",
    action: CHANGE_ROUTE,
  }),
  "connection-not-recorded": (p: { box: string; listener: string }): Message => ({
    what: `You said that a stored record tells which machine the recipient is connected to. But this request reads no such record that ${theRequest(p.listener)} has written.`,
    why: ONE_HOLDER(p.box),
    hint: "Store the machine's name when a device connects (such as `write sessions`), and look it up before you send (`read sessions`).",
  }),
  "message-to-all-machines": (p: { box: string; perSecond: number }): Message => ({
    what: `Every message goes to every machine of ${p.box}, so each machine gets ${count(p.perSecond)} messages a second, which is more than it can handle.`,
    why: "Adding machines does not help, because each new machine gets all messages too.",
    hint: "Send each message only to the machine that holds its recipient's connection.",
    action: CHANGE_ROUTE,
  }),
  "data-without-owner": (p: { box: string; data: string; reason: string }): Message => ({
    what: `Each machine of ${p.box} keeps its own version of \`${p.data}\` in memory, so ${p.reason}.`,
    hint: "Keep this data in a store that all machines share, or send all requests for one key to the same machine.",
    action: CHANGE_ROUTE,
  }),
} satisfies Messages;
