- id: charge-times-out
  question: Your call to charge a card times out, and the buyer has closed the tab. What happens next?
  answer: >-
    The card may have been charged, so the payment stays pending. A durable job, which was queued before the call,
    repeats it with the same idempotency key and backs off until the provider gives an outcome. Once the key may have
    expired, the job looks the charge up first.
  tradeOff: Every payment pays for a job, and every client must handle a pending status.
  source:
    title: Stripe, Designing robust and predictable APIs with idempotency
    url: https://stripe.com/blog/idempotency

- id: outcome-arrives-twice
  question: The provider's answer and its webhook report the same refund at once. How do you debit the merchant only once?
  answer: >-
    Send both through the same code, and let one atomic write decide. Store an entry under the refund's ID, which
    must not exist yet, together with the new total. Checking first and writing afterwards lets both through.
  tradeOff: The entry and the total share a partition, so a busy merchant needs several subtotals.
  source:
    title: Gumroad, Dedupe Stripe refund webhook against already-recorded refunds
    url: https://github.com/antiwork/gumroad/pull/6193
