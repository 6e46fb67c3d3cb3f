import { type Message, type Messages, inNotation } from "../../text/message.ts";
import { capitalized, theRequest } from "../../text/phrases.ts";

export interface Single {
  readonly box: string;
  /** What the box has only one of. */
  readonly unit: "machine" | "copy";
}

export interface RegionalData {
  readonly request: string;
  readonly box: string;
  readonly data: string;
}

const UNITS = { machine: "machine", copy: "replica" } as const;

const REDUNDANCY = {
  hint: "Run at least two machines or replicas, so that one can take over when the other fails.",
  lesson: "failover",
} as const;

const MORE_REGIONS = {
  hint: "Run this box in several regions, so that another region can take over.",
  lesson: "failover",
} as const;

const CHANGE_ANSWER =
  "To change which replicas a step waits for, click your answer under that step.";

export const OUTAGES = {
  "single-machine-stops-request": (p: Single & { request: string }): Message => ({
    what: `${p.box} has no second ${UNITS[p.unit]}. If one machine fails, ${theRequest(p.request)} stops working.`,
    ...REDUNDANCY,
  }),
  "single-machine-loses-messages": (p: Single): Message => ({
    what: `${p.box} has no second ${UNITS[p.unit]}. If the machine that holds a message fails, the message is lost.`,
    ...REDUNDANCY,
  }),
  "single-machine-loses-data": (p: Single & { data: string }): Message => ({
    what: `${p.box} has no second ${UNITS[p.unit]}. If a machine fails, the \`${p.data}\` data on it is lost.`,
    ...REDUNDANCY,
  }),
  "single-region-stops-request": (p: { box: string; request: string }): Message => ({
    what: `${p.box} runs in only one region. If that region fails, ${theRequest(p.request)} stops working.`,
    ...MORE_REGIONS,
  }),
  "single-region-loses-data": (p: { box: string; data: string }): Message => ({
    what: `${p.box} runs in only one region. If that region fails, the \`${p.data}\` data is lost.`,
    ...MORE_REGIONS,
  }),
  "no-majority-of-regions": (p: { box: string; request: string }): Message => ({
    what: `${p.box} runs in two regions, and waits for a majority of them. If either region fails, ${theRequest(p.request)} stops working.`,
    why: "A majority (a quorum) is more than half of the regions, and one of two is not enough.",
    hint: "It takes three regions to lose one and keep a majority.",
    lesson: "safeWrites",
  }),
  "write-not-replicated": (p: { request: string; data: string }): Message => ({
    what: `${capitalized(theRequest(p.request))} replies before its write to \`${p.data}\` has reached another region. If its region fails, the latest writes are lost.`,
    why: "The callers have already been told that those writes succeeded.",
    hint: "Reply only after a majority of the regions have stored the write.",
    lesson: "safeWrites",
    action: { ...inNotation("To wait, write `[copy=quorum]` in the step."), app: CHANGE_ANSWER },
  }),
  "regions-conflict": (p: RegionalData): Message => ({
    what: `Each region's replica of ${p.box} accepts writes on its own, so two \`${p.request}\` requests in different regions can both claim the same row of \`${p.data}\`.`,
    why: "A replica learns of another region's write only after it has accepted its own.",
    hint: "Send all writes of a row to one leader region, or have a majority of the regions agree on each write.",
    lesson: "conflicts",
    action: {
      ...inNotation("Say in the step who decides, as in `[copy=leader]`."),
      app: CHANGE_ANSWER,
    },
  }),
  "stale-regional-read": (p: RegionalData): Message => ({
    what: `${capitalized(theRequest(p.request))} must see the latest write to \`${p.data}\`, but it reads a replica of ${p.box} that may not have that write yet.`,
    why: "A replica in another region always lags a little.",
    hint: "Send reads and writes to the same region, or have both wait for a majority of the regions.",
    lesson: "staleReads",
    action: { app: CHANGE_ANSWER },
  }),
} satisfies Messages;
