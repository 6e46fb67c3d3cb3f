/** Opens a feed for scripts. Cursors are opaque, so steps refer to them by position. */
import { verbatim, withSteps } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/news-feed/stub.ts";

/** The most recent cursor that this user got, or the one before it. Without any, it is `undefined`. */
export const LATEST = { ...verbatim("latest cursor"), at: -1 };
export const PREVIOUS = { ...verbatim("previous cursor"), at: -2 };

const A_CURSOR = verbatim("a cursor");

export function withCursors(feed: Stub.NewsFeed): object {
  const cursors = new Map<string, string[]>();
  return withSteps(feed, {
    getNewsfeed(user: string, limit: number, which?: { at: number }): unknown {
      const known = cursors.get(user) ?? [];
      const { tweets, nextCursor } = feed.getNewsfeed(user, limit, which && known.at(which.at));
      if (typeof nextCursor !== "string") return { tweets, nextCursor };
      cursors.set(user, [...known.slice(-1), nextCursor]);
      return { tweets, nextCursor: A_CURSOR };
    },
  });
}
