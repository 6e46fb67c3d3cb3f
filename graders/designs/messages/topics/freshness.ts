import { seconds } from "../../quantity/figures.ts";
import type { Message, Messages } from "../message.ts";

/** An age of null never ends. */
function lasting(ageSeconds: number | null): string {
  return ageSeconds === null ? "for good" : `for ${seconds(ageSeconds)}`;
}

const WHY_STALE: Readonly<Record<string, string>> = {
  cleared: "No step clears every copy there.",
  immutable: "Readers go on asking for the old key.",
};

export const FRESHNESS = {
  "stale-cache": (p: {
    box: string;
    data: string;
    /** What the cache holds, if that is only made from the data. */
    derived?: string | undefined;
    /** The request that changes the data. */
    changer?: string | undefined;
    ageSeconds: number | null;
    limitSeconds: number;
    ttl?: string | undefined;
  }): Message => {
    const stale =
      p.derived === undefined ? `old ${p.data}` : `${p.derived} made from old ${p.data}`;
    const change = p.changer === undefined ? "a change" : `\`${p.changer}\``;
    return {
      what: `${p.box} serves ${stale} ${lasting(p.ageSeconds)} after ${change}, but the limit is ${seconds(p.limitSeconds)}.`,
      why: WHY_STALE[p.ttl ?? ""] ?? "Until then, readers do not see the change.",
      hint: "Give the copy a shorter lifetime, or clear it whenever the data changes.",
      lesson: "staleCache",
    };
  },
  "stale-client": (p: { ageSeconds: number | null; limitSeconds: number }): Message => ({
    what:
      p.limitSeconds === 0
        ? `A client keeps this answer ${lasting(p.ageSeconds)}, but it must ask every time.`
        : `A client keeps this answer ${lasting(p.ageSeconds)}, but the limit is ${seconds(p.limitSeconds)}.`,
    why: "No purge reaches a copy in a browser or an app.",
    hint: "Let the client's copy expire sooner.",
    lesson: "staleCache",
  }),
  "source-too-slow": (p: {
    box: string;
    data: string;
    everySeconds: number;
    limitSeconds: number;
  }): Message => ({
    what: `${p.box} gets new ${p.data} only every ${seconds(p.everySeconds)}, but they may be at most ${seconds(p.limitSeconds)} old.`,
    why: "Data is no fresher than the timer that writes it.",
    hint: "Run the timer more often, or write on every change.",
  }),
} satisfies Messages;
