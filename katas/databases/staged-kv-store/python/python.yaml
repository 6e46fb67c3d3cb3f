floats: [ttl]
sortsText: true
example: |
  store = StagedStore()
  store.set("user:1", "Ada")
  store.get("user:1")  # "Ada"
  store.delete("user:1")  # True
  store.get("user:1")  # None
replace:
  '`""` or `__proto__`': '`""`'
  "a plain `Exception`": "a `RuntimeError`"
  "one map": "one dict"
