"""Pull. Each tweet is stored once, in its author's list, and a read merges the newest ends of the
lists that the user follows. Nothing is copied, so nothing needs repair after a follow or a delete.

Cost: a post is O(1). A read is a binary search per author followed, and a heap step per tweet.
"""

from __future__ import annotations

import bisect
import heapq
import itertools
import math
import re
from collections.abc import Iterator
from dataclasses import dataclass


@dataclass(frozen=True)
class Tweet:
    id: int
    author: str
    content: str


@dataclass(frozen=True)
class FeedPage:
    tweets: list[Tweet]
    next_cursor: str | None


class NewsFeed:
    def __init__(self, *, celebrity_threshold: float = 10_000) -> None:
        self._ids = itertools.count(1)
        self._tweets: dict[str, list[Tweet]] = {}
        self._followees: dict[str, set[str]] = {}

    def post_tweet(self, author: str, content: str) -> int:
        _require_int("the length of content", len(content), 1, 280)
        tweet = Tweet(next(self._ids), author, content)
        self._tweets.setdefault(author, []).append(tweet)
        return tweet.id

    def delete_tweet(self, author: str, id: int) -> bool:
        tweets = self._tweets.get(author, [])
        index = bisect.bisect_left(tweets, id, key=_id_of)
        if index == len(tweets) or tweets[index].id != id:
            return False
        del tweets[index]
        return True

    def follow(self, follower: str, followee: str) -> bool:
        followees = self._followees.setdefault(follower, set())
        if followee == follower or followee in followees:
            return False
        followees.add(followee)
        return True

    def unfollow(self, follower: str, followee: str) -> bool:
        if followee not in self._followees.get(follower, ()):
            return False
        self._followees[follower].remove(followee)
        return True

    def get_newsfeed(self, user: str, limit: int, cursor: str | None = None) -> FeedPage:
        _require_int("limit", limit, 1, 200)
        if cursor is not None and not re.fullmatch(r"[0-9]+", cursor):
            raise ValueError("cursor must be the next_cursor of a page")
        below_id = math.inf if cursor is None else int(cursor)
        authors = [user, *self._followees.get(user, ())]
        timelines = [self._newest_first(author, below_id) for author in authors]
        feed = heapq.merge(*timelines, key=_id_of, reverse=True)
        page = list(itertools.islice(feed, limit))
        has_more = next(iter(feed), None) is not None
        return FeedPage(page, str(page[-1].id) if has_more else None)

    def _newest_first(self, author: str, below_id: float) -> Iterator[Tweet]:
        tweets = self._tweets.get(author, [])
        end = bisect.bisect_left(tweets, below_id, key=_id_of)
        # Not a slice, which would copy the author's whole history.
        return (tweets[index] for index in reversed(range(end)))


def _id_of(tweet: Tweet) -> int:
    return tweet.id


def _require_int(name: str, value: int, low: int, high: int) -> None:
    if not isinstance(value, int) or not low <= value <= high:
        raise ValueError(f"{name} must be an integer from {low} to {high}, got {value!r}")
