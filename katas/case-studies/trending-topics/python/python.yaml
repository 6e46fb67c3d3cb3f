defaults:
  times: 1
sortsText: true
