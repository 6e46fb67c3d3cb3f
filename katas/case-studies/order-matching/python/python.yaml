names:
  best: Quote
