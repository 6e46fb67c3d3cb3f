processes: true
names:
  scan: Entry
renames:
  from_: start
example: |
  def place_order(tx: Tx) -> None:
      tx.put("orders", "7", order)
      enqueue(tx, message)

  await db.transaction(place_order)
  await relay.tick()  # 1
  await inbox.handle(message, ship)  # True
  await inbox.handle(message, ship)  # False; not shipped again
replace:
  "Rows are copied in and out.": "Rows are JSON data, not dataclasses, and are copied in and out. A missing row reads as `None`."
  "the promise raises. The promise can": "the exception passes on. The call can"
  "has resolved": "has returned"
  "before resolving": "before it returns"
  "Odd names and copies": "Odd names"
  "separators or `__proto__`": "separators"
  "The caller may change options after passing them ([S2](../../../RULES.md)).": ""
