floats: [Bounds.*, lat, lon]
names:
  decode: Point
renames:
  hash: geohash
example: |
  encode(42.605, -5.603, 5)  # "ezs42", from the bits 01101 11111 11000 00100 00010
  encode(0.0001, 0.0001, 3)  # "s00"
  encode(-0.0001, -0.0001, 3)  # "7zz", though it is only 31 m away
  neighbors("s00").sw  # "7zz"
replace:
  "TypeError": "ValueError"
notJudged:
  "a row of 131,073 cells": "This case looks for a limit on the arguments of a call, which only JavaScript has."
