example: |
  hub = LongPollHub(scheduler=scheduler, retain=100, max_batch=10)
  hub.publish("a")  # 1
  await hub.poll("ana", 0, 30_000)  # message 1, cursor=1
  held = asyncio.create_task(hub.poll("ana", 1, 30_000))
  await asyncio.sleep(0)  # the poll starts, and is held
  hub.publish("b")
  await held  # message 2, cursor=2
replace:
  "resolves all": "answers all"
  "first resolves": "first answers"
  "`reset: False`": "`reset=False`"
  "`reset: True`": "`reset=True`"
  "`retain: 2`": "`retain=2`"
  "may raise. It never": "never"
  "Array.prototype.shift": "list.pop(0)"
  "let promises settle": "let every task run as far as it can"
  "cancels the timer and returns": "cancels the timer and sets the result of the poll's `asyncio.Future`"
  "an empty `client_id` in `poll` is a `TypeError`": "so is an empty `client_id` in `poll`"
