floats: [celebrity_threshold]
defaults:
  celebrity_threshold: 10_000
