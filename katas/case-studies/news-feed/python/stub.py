from __future__ import annotations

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
        """
        Args:
            celebrity_threshold: A hint: authors with more followers are celebrities. 0
                to math.inf, default 10,000.
        """
        raise NotImplementedError("NewsFeed.__init__")

    def post_tweet(self, author: str, content: str) -> int:
        """`content` has 1–280 code points. Returns the tweet's ID."""
        raise NotImplementedError("NewsFeed.post_tweet")

    def delete_tweet(self, author: str, id: int) -> bool:
        raise NotImplementedError("NewsFeed.delete_tweet")

    def follow(self, follower: str, followee: str) -> bool:
        raise NotImplementedError("NewsFeed.follow")

    def unfollow(self, follower: str, followee: str) -> bool:
        raise NotImplementedError("NewsFeed.unfollow")

    def get_newsfeed(
        self, user: str, limit: int, cursor: str | None = None
    ) -> FeedPage:
        """`limit` is an integer, 1–200."""
        raise NotImplementedError("NewsFeed.get_newsfeed")
