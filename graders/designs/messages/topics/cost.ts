import { dollars } from "../../quantity/figures.ts";
import type { Message, Messages } from "../message.ts";

export type CostPart = "machines" | "traffic" | "storage";

const PARTS: Readonly<Record<CostPart, { name: string; hint: string }>> = {
  machines: { name: "machines", hint: "Look for machines that idle at the peak." },
  traffic: { name: "traffic to users", hint: "Look for files that reach users without a CDN." },
  storage: { name: "storage", hint: "Keep fewer copies, or use a cheaper kind of store." },
};

export const COST = {
  "too-expensive": (p: {
    dollarsPerMonth: number;
    times: number;
    part: CostPart;
    box: string;
    boxDollars: number;
  }): Message => ({
    what: `${dollars(p.dollarsPerMonth)} a month is ${Number(p.times.toPrecision(2)).toLocaleString("en")} times what this design needs.`,
    why: `The excess is mostly for ${PARTS[p.part].name}: ${dollars(p.boxDollars)} at ${p.box}.`,
    hint: PARTS[p.part].hint,
    lesson: "sizing",
  }),
  "data-never-read": (p: { data: string; box: string }): Message => ({
    what: `Nothing reads ${p.data} in ${p.box}.`,
    why: "You pay to write and keep them all the same.",
    hint: "Read them from there, or drop the write.",
  }),
} satisfies Messages;
