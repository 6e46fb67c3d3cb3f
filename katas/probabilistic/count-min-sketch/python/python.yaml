floats: [epsilon, delta]
defaults:
  count: 1
