import unittest

from leaderboard import Leaderboard, Standing


def board_of(**scores: int) -> Leaderboard:
    board = Leaderboard()
    for player, score in scores.items():
        board.set(player, score)
    return board


def brief(standings: list[Standing]) -> list[str]:
    return [f"{standing.rank} {standing.player}" for standing in standings]


class LeaderboardExamples(unittest.TestCase):
    def test_sets_adds_and_removes(self) -> None:
        board = board_of(ana=5)
        self.assertEqual(board.add("ana", -2), 3)
        self.assertEqual(board.add("ben", 7), 7)
        self.assertIs(board.remove("ben"), True)
        self.assertEqual(board.size, 1)
        self.assertEqual(board.top(10), [Standing(rank=1, player="ana", score=3)])

    def test_gives_equal_scores_the_same_rank(self) -> None:
        board = board_of(ana=5, ben=7, cy=5, dee=1)
        ranks = [board.rank(player) for player in ["ben", "ana", "cy", "dee", "eve"]]
        self.assertEqual(ranks, [1, 2, 2, 4, None])

    def test_lists_first_whoever_reached_a_score_first(self) -> None:
        board = board_of(cy=5, ben=5, ana=5)
        board.set("cy", 5)
        board.add("ben", 1)
        board.add("ben", -1)
        self.assertEqual(brief(board.top(3)), ["1 cy", "1 ana", "1 ben"])

    def test_shows_the_neighbors_of_a_player_with_their_true_ranks(self) -> None:
        board = board_of(ana=5, ben=7, cy=5, dee=1)
        self.assertEqual(brief(board.around("dee", 1)), ["2 cy", "4 dee"])

    def test_refuses_to_add_past_the_highest_score(self) -> None:
        board = board_of(ana=10**12)
        with self.assertRaises(ValueError):
            board.add("ana", 1)
        self.assertEqual(board.rank("ana"), 1)


if __name__ == "__main__":
    unittest.main()
