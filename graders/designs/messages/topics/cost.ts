import { dollars } from "../../quantity/figures.ts";
import type { Message, Messages } from "../../text/message.ts";

export type CostPart = "machines" | "traffic" | "storage";

const PARTS: Readonly<Record<CostPart, { name: string; hint: string }>> = {
  machines: {
    name: "machines",
    hint: "Look for work that this box could avoid, for a cheaper kind of box, or for machines that idle at the peak.",
  },
  traffic: { name: "traffic to users", hint: "Look for files that reach users without a CDN." },
  storage: {
    name: "storage",
    hint: "Keep fewer replicas, or use a cheaper kind of store, such as object storage for files.",
  },
};

const LIST = new Intl.ListFormat("en");

function ratio(times: number): string {
  return Number(times.toPrecision(2)).toLocaleString("en");
}

export const COST = {
  "too-expensive": (p: {
    dollarsPerMonth: number;
    times: number;
    part: CostPart;
    box: string;
    boxDollars: number;
  }): Message => ({
    what: `Your design costs ${dollars(p.dollarsPerMonth)} a month, which is ${ratio(p.times)} times what a good design costs.`,
    why: `The excess is mostly for ${PARTS[p.part].name}: ${dollars(p.boxDollars)} at ${p.box}.`,
    hint: PARTS[p.part].hint,
    lesson: "sizing",
  }),
  "too-many-machines": (p: {
    dollarsPerMonth: number;
    times: number;
    box: string;
    boxDollars: number;
  }): Message => ({
    what: `Your machines cost ${dollars(p.dollarsPerMonth)} a month, which is ${ratio(p.times)} times what a good design pays for machines.`,
    why: `The largest excess is at ${p.box}, which costs ${dollars(p.boxDollars)}.`,
    hint: "Look for work that this box could avoid, or for a cheaper kind of box that can do it.",
    lesson: "sizing",
  }),
  "idle-machines": (p: {
    box: string;
    machines: number;
    needed: number;
    wastedDollars: number;
  }): Message => ({
    what: `${p.box} has ${p.machines.toLocaleString("en")} machines, which is ${ratio(p.machines / p.needed)} times what it needs, even with room for failures.`,
    why: `The idle machines cost ${dollars(p.wastedDollars)} a month.`,
    hint: "Divide the box's load by what one machine can do, and add about half for failures.",
    lesson: "sizing",
  }),
  "ask-unconnected-box": (p: { box: string }): Message => ({
    what: `No request uses ${p.box}. What is it for?`,
    hint: "If a request should use it, draw that step instead of answering.",
  }),
  "ask-unread-store": (p: { box: string }): Message => ({
    what: `Nothing ever reads what is written to ${p.box}. What is it for?`,
    hint: "If something should read it, draw that step. If nothing needs it, delete the box and its steps.",
  }),
  "box-without-purpose": (p: { box: string }): Message => ({
    what: `${p.box} does nothing that the task asks for.`,
    why: "Every box must be paid for, run and explained.",
    hint: "Leave it out, and add it when a requirement calls for it.",
  }),
  "boxes-only-forward": (p: { request: string; boxes: readonly string[] }): Message => ({
    what: `${LIST.format(p.boxes)} only pass \`${p.request}\` on to the next box.`,
    why: "Each adds delay, cost and one more thing that can fail.",
    hint: "Merge the boxes that have no job of their own.",
  }),
  "queue-only-copied": (p: { box: string; from: string; to: string }): Message => ({
    what: `${p.box} only copies the messages of ${p.from} into ${p.to}.`,
    why: "The second queue adds delay and cost, and gives its consumers nothing that the first one lacks.",
    hint: "Let those consumers read the first queue. A queue can have several groups of consumers.",
    lesson: "queues",
  }),
  "too-many-caches": (p: { request: string; data: string; boxes: readonly string[] }): Message => ({
    what: `\`${p.request}\` looks for ${p.data} in ${p.boxes.length} caches in a row: ${LIST.format(p.boxes)}.`,
    why: "The later caches see few reads, and each is one more copy that can be out of date.",
    hint: "Keep one shared cache that is large enough.",
    lesson: "cache",
  }),
  "data-never-read": (p: { data: string; box: string }): Message => ({
    what: `A step writes ${p.data} to ${p.box}, but nothing reads that data from there.`,
    why: "You pay for every write and for the storage all the same.",
    hint: "Read the data from this box, or drop the write.",
  }),
} satisfies Messages;
