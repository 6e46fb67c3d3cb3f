names:
  scan: Entry
renames:
  from_: start
