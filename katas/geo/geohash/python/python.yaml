floats: [Bounds.*, lat, lon]
names:
  decode: Point
renames:
  hash: geohash
