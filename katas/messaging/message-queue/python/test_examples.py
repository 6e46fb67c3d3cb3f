import unittest

from kata_kit import VirtualClock
from message_queue import Counts, MessageQueue


class MessageQueueExamples(unittest.TestCase):
    def test_hands_out_messages_in_send_order(self) -> None:
        queue: MessageQueue[str] = MessageQueue(clock=VirtualClock())
        queue.send("A")
        queue.send("B")
        self.assertEqual([message.body for message in queue.receive(10)], ["A", "B"])
        self.assertEqual(queue.receive(), [])

    def test_redelivers_a_message_that_is_not_acknowledged_in_time(self) -> None:
        clock = VirtualClock()
        queue: MessageQueue[str] = MessageQueue(clock=clock, visibility_ms=10)
        queue.send("A")
        [first] = queue.receive()
        clock.advance(10)
        self.assertIs(queue.ack(first.receipt), False)
        [second] = queue.receive()
        self.assertEqual((second.body, second.receives), ("A", 2))

    def test_delays_a_nacked_message(self) -> None:
        clock = VirtualClock()
        queue: MessageQueue[str] = MessageQueue(clock=clock)
        queue.send("A")
        queue.nack(queue.receive()[0].receipt, 5)
        self.assertEqual(queue.counts(), Counts(ready=0, delayed=1, in_flight=0))
        clock.advance(5)
        self.assertEqual(queue.counts(), Counts(ready=1, delayed=0, in_flight=0))

    def test_hands_out_the_messages_of_a_group_one_at_a_time(self) -> None:
        queue: MessageQueue[str] = MessageQueue(clock=VirtualClock())
        queue.send("A", group="g")
        queue.send("B", group="g")
        batch = queue.receive(10)
        self.assertEqual([message.body for message in batch], ["A"])
        queue.ack(batch[0].receipt)
        self.assertEqual([message.body for message in queue.receive(10)], ["B"])

    def test_dead_letters_a_message_after_max_receives(self) -> None:
        clock = VirtualClock()
        dead_letter: MessageQueue[str] = MessageQueue(clock=clock)
        queue: MessageQueue[str] = MessageQueue(
            clock=clock, max_receives=1, dead_letter=dead_letter
        )
        queue.send("A")
        queue.nack(queue.receive()[0].receipt)
        [dead] = dead_letter.receive()
        self.assertEqual((dead.body, dead.receives), ("A", 1))


if __name__ == "__main__":
    unittest.main()
