example: |
  board = Leaderboard()
  board.set("ana", 5)
  board.set("ben", 7)
  board.add("cy", 5)
  board.set("dee", 1)
  board.top(4)  # ben (rank 1), ana (2), cy (2), dee (4)
  board.around("dee", 1)  # cy (2), dee (4)
replace:
  "`launch-day` calls `top` and `around` with most of the stack in use. To see an overflow there yourself, list 130,000 players.": "`launch-day` lists thousands of players, so one level of recursion for each ends in a `RecursionError`."
  "import `SeededRandom` from `kata_kit`.": "use `random.Random(seed)`. Only the standard library is available."
  "Sorting, scanning or shifting all the players is not.": "Sorting or scanning all the players is not. Shifting one long list with `bisect.insort` is O(n) too, but so fast that the budgets cannot tell."
