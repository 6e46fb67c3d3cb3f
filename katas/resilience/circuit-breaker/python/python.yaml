floats: [failure_threshold]
renames:
  from_: old
  to: new
