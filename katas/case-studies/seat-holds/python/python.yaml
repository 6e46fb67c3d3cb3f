names:
  counts: Counts
