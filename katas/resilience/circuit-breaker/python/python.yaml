floats: [failure_threshold]
renames:
  from_: old
  to: new
example: |
  # minimum_calls=2, failure_threshold=0.5, open_ms=5_000, half_open_calls=1
  breaker.try_acquire().success()
  breaker.try_acquire().failure()  # 1 of 2 failed: open
  breaker.try_acquire()  # None
  clock.advance(5_000)
  breaker.try_acquire().success()  # the probe succeeded: closed
replace:
  "`on_state_change` is called": "`on_state_change(old, new)` is called"
  "rethrows": "passes the exception on"
  "**Copies (polish).** Options are read once.": "**Independence (polish).**"
  "Whether permit methods work when detached from the permit.": "The class of a permit: any object with the three methods will do."
  "a ring buffer": "a `deque`"
  "you overwrite a failure": "a failure drops out"
