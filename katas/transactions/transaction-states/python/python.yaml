defaults:
  initial: ()
sortsText: true
