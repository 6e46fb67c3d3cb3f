names:
  range: OffsetRange
renames:
  max: limit
