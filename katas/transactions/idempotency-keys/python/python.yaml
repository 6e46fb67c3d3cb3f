processes: true
names:
  KeyStore.get: Versioned
example: |
  await server_a.run("k1", "pay $5", charge)  # charges, and returns the receipt
  await server_b.run("k1", "pay $5", charge)  # the same receipt; no charge
  await server_b.run("k1", "pay $9", charge)  # KeyReuseError
replace:
  "UTF-16 code units": "characters, where one above U+FFFF counts as two"
  "raises only with an `Exception`": "may raise any `Exception`"
  "settle with its result or its error": "return its result or raise its error"
  "of the same `message`": "with the same `str(error)`"
  "still settles with": "still ends with"
  "settled call": "finished call"
  "`run` may raise it.": ""
  "**Details (polish).** A replayed error keeps its `name` too.": "**Odd keys (polish).**"
  ", and the caller may change the options afterward ([S2](../../../RULES.md))": ""
  "storeFault": "store_fault"
notJudged:
  error-names: "A Python exception has no name apart from its class, which a store cannot hold."
