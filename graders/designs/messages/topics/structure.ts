import { count } from "../../quantity/figures.ts";
import { formatQuantity } from "../../quantity/format-quantity.ts";
import { type Message, type Messages, inNotation } from "../../text/message.ts";

const LIST = new Intl.ListFormat("en");

/** Boxes that are missing, or used for something that they cannot do. */
export const STRUCTURE = {
  "ask-what-spreads": (p: { boxes: readonly string[] }): Message => ({
    what: `Clients call ${LIST.format(p.boxes)} directly. What spreads their requests over the machines?`,
    lesson: "balancing",
  }),
  "requests-not-spread": (p: { box: string }): Message => ({
    what: `Nothing spreads the clients' requests over the machines of ${p.box}.`,
    why: "One machine gets all of the traffic, and when it dies, the clients cannot reach the others.",
    hint: "Put a load balancer in front of the machines.",
    lesson: "balancing",
  }),
  "cache-not-filled": (p: { data: string; box: string }): Message => ({
    what: `No step puts \`${p.data}\` into ${p.box}, so every read of that cache misses.`,
    why: "The store behind the cache still gets all of the reads.",
    hint: "After a miss, write what you have fetched to the cache. Or write it there whenever it changes.",
    lesson: "cache",
    action: {
      ...inNotation(`Add a step that sends \`write ${p.data}\` to ${p.box}.`),
      app: `Draw an arrow to ${p.box} that writes \`${p.data}\`.`,
    },
  }),
  "sent-before-stored": (p: { data: string; queue: string; box: string }): Message => ({
    what: `The message can reach ${p.queue} before the write of \`${p.data}\` has reached ${p.box}.`,
    why: "If that write then fails, the consumers act on something that was never stored.",
    hint: "Store it first, and let the database's change stream or an outbox send the message.",
    lesson: "outbox",
  }),
  "queue-as-database": (p: { data: string; box: string }): Message => ({
    what: `A user's request looks up \`${p.data}\` in ${p.box}, but a queue cannot find anything by its key.`,
    why: "A queue hands out its messages in order, so every lookup would have to read through all of them.",
    hint: "Let a consumer write the messages to a database, and read them there.",
    lesson: "queues",
  }),
  "files-in-database": (p: { data: string; box: string; bytes: number }): Message => ({
    what: `${p.box} is a database, but it has to hold ${formatQuantity(p.bytes, "bytes")} of files (\`${p.data}\`).`,
    why: "A database keeps them on expensive disks, once for each replica, and they slow down its backups and repairs.",
    hint: "Keep the files in object storage, and only their keys in the database.",
    lesson: "objectStore",
  }),
  "rows-in-object-store": (p: { data: string; box: string; perSecond: number }): Message => ({
    what: `${p.box} is made for files, but it has to read or write ${count(p.perSecond)} small rows of \`${p.data}\` a second.`,
    why: "Object storage charges for each call, takes about 100 ms, and has no indexes or transactions.",
    hint: "Keep rows in a database, and files in object storage.",
    lesson: "objectStore",
  }),
} satisfies Messages;
