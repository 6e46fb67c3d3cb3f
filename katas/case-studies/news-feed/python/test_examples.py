import unittest

from news_feed import FeedPage, NewsFeed, Tweet


def ids(page: FeedPage) -> list[int]:
    return [tweet.id for tweet in page.tweets]


def filled() -> NewsFeed:
    """Ann follows Bob. Tweets 1, 2 and 4 are his, 3 is hers, and 5 is a stranger's."""
    feed = NewsFeed()
    feed.follow("ann", "bob")
    for author in ["bob", "bob", "ann", "bob", "cy"]:
        feed.post_tweet(author, "hi")
    return feed


class NewsFeedExamples(unittest.TestCase):
    def test_shows_a_user_their_own_tweet(self) -> None:
        feed = NewsFeed()
        self.assertEqual(feed.post_tweet("ann", "hello"), 1)
        self.assertEqual(feed.get_newsfeed("ann", 10), FeedPage([Tweet(1, "ann", "hello")], None))

    def test_merges_in_followed_authors_newest_first(self) -> None:
        self.assertEqual(ids(filled().get_newsfeed("ann", 10)), [4, 3, 2, 1])

    def test_applies_follow_and_unfollow_to_old_tweets_too(self) -> None:
        feed = filled()
        self.assertIs(feed.follow("ann", "cy"), True)
        self.assertIs(feed.unfollow("ann", "bob"), True)
        self.assertEqual(ids(feed.get_newsfeed("ann", 10)), [5, 3])

    def test_lets_only_the_author_delete_a_tweet(self) -> None:
        feed = filled()
        self.assertIs(feed.delete_tweet("ann", 2), False)
        self.assertIs(feed.delete_tweet("bob", 2), True)
        self.assertEqual(ids(feed.get_newsfeed("ann", 10)), [4, 3, 1])

    def test_continues_after_the_last_tweet_of_a_page_whatever_happens_in_between(self) -> None:
        feed = filled()
        first = feed.get_newsfeed("ann", 2)
        feed.post_tweet("bob", "new")
        feed.post_tweet("bob", "newer")
        feed.delete_tweet("ann", 3)
        second = feed.get_newsfeed("ann", 2, first.next_cursor)
        self.assertEqual((ids(first), ids(second), second.next_cursor), ([4, 3], [2, 1], None))

    def test_counts_content_in_code_points(self) -> None:
        feed = NewsFeed()
        self.assertEqual(feed.post_tweet("ann", "😀" * 280), 1)
        with self.assertRaises(ValueError):
            feed.post_tweet("ann", "x" * 281)


if __name__ == "__main__":
    unittest.main()
