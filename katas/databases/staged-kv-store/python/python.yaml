floats: [ttl]
sortsText: true
