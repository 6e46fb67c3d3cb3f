floats: [sort_key]
defaults:
  max_limit: 100
  order: '"desc"'
sortsText: true
