import { seconds } from "../../quantity/figures.ts";
import type { Message, Messages } from "../../text/message.ts";
import { theRequest } from "../../text/phrases.ts";

/** An age of null never ends. */
function lasting(ageSeconds: number | null): string {
  return ageSeconds === null ? "indefinitely" : `for up to ${seconds(ageSeconds)}`;
}

const WHY_STALE: Readonly<Record<string, string>> = {
  cleared:
    "You rely on clearing the cache when the data changes, but no step clears every cached copy there.",
  immutable: "A changed value gets a new cache key, but readers keep asking for the old key.",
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
      p.derived === undefined
        ? `outdated \`${p.data}\``
        : `\`${p.derived}\` built from outdated \`${p.data}\``;
    const change =
      p.changer === undefined ? "the data changes" : `${theRequest(p.changer)} changes the data`;
    return {
      what: `After ${change}, ${p.box} keeps serving ${stale} ${lasting(p.ageSeconds)}. The task allows at most ${seconds(p.limitSeconds)}.`,
      why: WHY_STALE[p.ttl ?? ""] ?? "Readers do not see the change until the cached copy expires.",
      hint: "Give the cached copy a shorter lifetime (TTL), or delete it whenever the data changes.",
      lesson: "staleCache",
    };
  },
  "stale-client": (p: { ageSeconds: number | null; limitSeconds: number }): Message => ({
    what:
      p.limitSeconds === 0
        ? `The user's browser or app caches this response ${lasting(p.ageSeconds)}, but the task needs every request to reach your servers.`
        : `The user's browser or app caches this response ${lasting(p.ageSeconds)}, but the task allows at most ${seconds(p.limitSeconds)}.`,
    why: "You cannot clear a cache on somebody else's device.",
    hint: "Make the cached response expire sooner.",
    lesson: "staleCache",
  }),
  "source-too-slow": (p: {
    box: string;
    data: string;
    everySeconds: number;
    limitSeconds: number;
  }): Message => ({
    what: `A timer updates \`${p.data}\` in ${p.box} only every ${seconds(p.everySeconds)}, but the task allows that data to be at most ${seconds(p.limitSeconds)} old.`,
    why: "Between two updates, readers get outdated data.",
    hint: "Run the timer more often, or write on every change.",
  }),
} satisfies Messages;
