floats: [share]
defaults:
  space: 2**32
  HashRing.vnodes: 128
sortsText: true
