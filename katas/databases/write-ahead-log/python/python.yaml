processes: true
renames:
  bytes: data
sortsText: true
example: |
  store = WalStore(file)
  tx = store.begin()
  tx.set("alice", "70")
  tx.set("bob", "30")
  tx.commit()  # the power fails somewhere in here
  WalStore(file).keys()  # ["alice", "bob"] or [], never just one
replace:
  "by UTF-16 code units": "as `<` compares strings"
  "A 32-bit checksum is": "A 32-bit checksum, such as `zlib.crc32`, is"
  "an `Exception`": "a `RuntimeError`"
  "Odd texts and errors": "Odd texts"
  "be `__proto__`, or start": "start"
  "The store also fails if the file raises `None`.": ""
  ", with room on the stack for only about 33,000 arguments, so do not spread all writes into a call": ""
  "getIn": "get_in"
