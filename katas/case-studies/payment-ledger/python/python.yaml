names:
  balance: Balance
  history: Movement
renames:
  from_: source
  to: target
