floats: [haversine, haversine.*, lat, lon, meters, max_meters]
sortsText: true
