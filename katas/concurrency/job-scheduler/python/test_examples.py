import unittest

from job_scheduler import JobScheduler, Lease
from kata_kit import VirtualClock


class JobSchedulerExamples(unittest.TestCase):
    def setUp(self) -> None:
        self.clock = VirtualClock()
        self.jobs = JobScheduler(clock=self.clock, lease_ms=30, retry_ms=5, max_attempts=2)

    def take(self) -> Lease:
        lease = self.jobs.poll()
        assert lease is not None, "a job is due, but poll returned None"
        return lease

    def test_hands_out_jobs_once_they_are_due_earliest_first(self) -> None:
        self.jobs.add("mail", 20)
        self.jobs.add("backup", 10)
        self.assertIsNone(self.jobs.poll())
        self.clock.set(20)
        lease = self.take()
        self.assertEqual((lease.job_id, lease.scheduled_for_ms, lease.attempt), ("backup", 10, 1))
        self.assertEqual(self.take().job_id, "mail")
        self.assertIsNone(self.jobs.poll())

    def test_retries_a_failed_job_until_its_attempts_are_used_up(self) -> None:
        self.jobs.add("mail", 0)
        self.assertIs(self.jobs.fail(self.take().token), True)
        self.assertIsNone(self.jobs.poll())
        self.clock.set(5)
        self.jobs.fail(self.take().token)
        self.clock.set(1_000)
        self.assertIsNone(self.jobs.poll())

    def test_takes_a_job_away_from_a_worker_that_falls_silent(self) -> None:
        self.jobs.add("mail", 0)
        token = self.take().token
        self.clock.set(10)
        self.assertIs(self.jobs.heartbeat(token), True)
        self.clock.set(44)
        self.assertIsNone(self.jobs.poll())
        self.clock.set(45)
        self.assertEqual(self.take().attempt, 2)
        self.assertIs(self.jobs.complete(token), False)

    def test_keeps_a_recurring_job_on_its_slots_until_it_is_canceled(self) -> None:
        self.jobs.add("report", 0, every_ms=100)
        self.clock.set(7)
        self.jobs.complete(self.take().token)
        self.clock.set(100)
        lease = self.take()
        self.assertEqual(lease.scheduled_for_ms, 100)
        self.assertIs(self.jobs.cancel("report"), True)
        self.assertIs(self.jobs.complete(lease.token), False)

    def test_runs_once_for_all_the_slots_that_were_missed(self) -> None:
        self.jobs.add("report", 100, every_ms=100)
        self.clock.set(450)
        lease = self.take()
        self.assertEqual(lease.scheduled_for_ms, 400)
        self.jobs.complete(lease.token)
        self.assertIsNone(self.jobs.poll())


if __name__ == "__main__":
    unittest.main()
