renames:
  bytes: data
sortsText: true
