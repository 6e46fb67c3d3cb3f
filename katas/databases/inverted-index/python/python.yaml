floats: [score, k1, b]
defaults:
  k1: 1.2
  b: 0.75
  limit: 10
sortsText: true
