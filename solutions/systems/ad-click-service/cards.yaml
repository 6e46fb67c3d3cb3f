- id: seen-is-not-counted
  question: A consumer marks each click's ID as seen, and then counts the click. How can that lose clicks?
  answer: >-
    It may crash between the two steps. The log delivers the click again, and the consumer drops it as a copy.
    Either save the ID and the count in one atomic write, or store the offset at which the ID first appeared,
    so that a replay recognizes the original.
  tradeOff: An atomic write ties the IDs to the count's shard, while stored offsets need a count that is safe to repeat.
  source:
    title: OpenMeter, pull request 4902
    url: https://github.com/openmeterio/openmeter/pull/4902

- id: event-time-for-bills
  question: Why should a click count in the minute in which it happened, and not when it is processed?
  answer: >-
    Processing time depends on outages and backlogs, so a replay would move clicks into other minutes. The time
    of the event travels with the click, and gives the same counts in every run. An advertiser can therefore
    check a bill against a recount.
  tradeOff: A past minute can still change, so you must say how late a click may be.
  source:
    title: Flink documentation, Timely Stream Processing
    url: https://github.com/apache/flink/blob/307d4f9aa72f3fc6cad2eb139fc93bd46538795e/docs/content/docs/concepts/time.md
