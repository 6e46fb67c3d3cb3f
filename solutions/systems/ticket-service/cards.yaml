- id: abandoned-holds
  question: A fan holds seats and leaves, and the server that granted the hold crashes. What frees the seats?
  answer: >-
    Nothing has to. Each seat stores the time at which its hold expires, and every reader counts an expired seat
    as free. The next hold overwrites the row, on the condition that it has not changed since it was read.
  tradeOff: No job can fail to run, but servers must agree on the time, and nobody is told when a seat becomes free.
  source:
    title: Event Espresso, issue 218
    url: https://github.com/eventespresso/event-espresso-core/issues/218

- id: line-that-stalls
  question: A waiting room calls the next fan whenever a shopper's session ends. How can it come to a halt?
  answer: >-
    Some of the fans who are called have already left. They never start a session, so none ends, and nobody
    is called in their place. Let unused calls expire, or admit fans at a fixed rate.
  tradeOff: A fixed rate cannot stall, but it wastes the turns of those who left, and does not react to a slow store.
  source:
    title: Virtual Waiting Room on AWS, issue 154
    url: https://github.com/aws-solutions/virtual-waiting-room-on-aws/issues/154
