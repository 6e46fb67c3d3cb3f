defaults:
  ids: ()
example: |
  pool = RoundRobin(["a", "b", "c"])
  pool.pick()  # "a"
  pool.pick()  # "b"
  pool.remove("b")
  pool.pick()  # "c" keeps its turn
  pool.pick()  # "a"
replace:
  "A linked ring with a pointer to the next node needs no arithmetic. Only one kind of removal affects the pointer.": "A `deque` whose first backend is always the next needs no arithmetic. What does a pick do to it?"
  "TypeError": "ValueError"
