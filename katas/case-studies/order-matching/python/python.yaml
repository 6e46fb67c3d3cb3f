names:
  best: Quote
example: |
  book = OrderBook()
  book.limit("a", "sell", 101, 5)
  book.limit("b", "sell", 100, 5)
  book.limit("x", "buy", 101, 7)  # buys 5 from b at 100, then 2 from a at 101
  book.open("a")  # 3
replace:
  "Moving a list of prices with `splice`": "Shifting a list of prices with `bisect.insort` or `del`"
