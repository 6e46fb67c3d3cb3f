missing: [compensate.output]
names:
  SagaResult.1: Completed
  SagaResult.2: Compensated
replace:
  "`output` is None if": "`output` is `MISSING` if"
