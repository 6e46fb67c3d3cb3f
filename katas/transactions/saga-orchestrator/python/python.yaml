processes: true
missing: [compensate.output]
names:
  SagaResult.1: Completed
  SagaResult.2: Compensated
example: |
  # "ship" raises a DefiniteFailure.
  await orchestrator.run("order-1", {"sku": 7})
  # Calls: reserve, charge, ship, undo charge, undo reserve.
  # Compensated(failed_step="ship")
replace:
  "`output` is None if": "`output` is `MISSING` if"
  "`closed: True`": '`"closed": True`'
  "and then resolve": "and then return"
  "its options afterward": "its list of steps afterward"
  "the output `None`": "the output `MISSING`, which you import from `kata_kit`. `None` is an ordinary output"
  "promise in a map": "`asyncio.Task` in a dict"
  "it settles": "it ends"
