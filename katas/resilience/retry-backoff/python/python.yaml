floats: [Random.next, retry_after_ms]
types:
  error: Exception
