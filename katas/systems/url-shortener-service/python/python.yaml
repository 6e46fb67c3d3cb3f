defaults:
  tracked: false
