import asyncio
import unittest
from typing import Any

from kata_kit import VirtualScheduler
from retry_backoff import Budget, Retrier, RetryBudget


class AlwaysHalf:
    def next(self) -> float:
        return 0.5


async def fail_always(budget: Budget | None = None, **call: Any) -> tuple[list[int], str]:
    """Returns when each attempt started, and the error that ended the run."""
    scheduler = VirtualScheduler()
    starts_ms = []

    async def operation(attempt: int) -> None:
        starts_ms.append(scheduler.now())
        raise ConnectionError(f"failure {attempt}")

    retrier = Retrier(
        scheduler=scheduler,
        random=AlwaysHalf(),
        max_attempts=4,
        base_ms=100,
        cap_ms=1_000,
        budget=budget,
    )
    run: asyncio.Task[None] = asyncio.create_task(retrier.run(operation, **call))
    await scheduler.run_until_idle()
    try:
        await run
    except ConnectionError as error:
        return starts_ms, str(error)
    raise AssertionError("run returned, although every attempt failed")


class RetryBackoffExamples(unittest.IsolatedAsyncioTestCase):
    async def test_doubles_the_ceiling_and_raises_the_last_error(self) -> None:
        self.assertEqual(await fail_always(), ([0, 50, 150, 350], "failure 4"))

    async def test_does_not_retry_a_permanent_error(self) -> None:
        starts_ms, _ = await fail_always(is_retryable=lambda error: str(error) != "failure 2")
        self.assertEqual(starts_ms, [0, 50])

    async def test_waits_as_long_as_the_server_asks(self) -> None:
        starts_ms, _ = await fail_always(retry_after_ms=lambda error: 120)
        self.assertEqual(starts_ms, [0, 120, 240, 440])

    async def test_starts_no_retry_at_the_deadline(self) -> None:
        starts_ms, _ = await fail_always(deadline_at_ms=150)
        self.assertEqual(starts_ms, [0, 50])

    async def test_stops_when_half_of_the_budget_is_gone(self) -> None:
        budget = RetryBudget(max_tokens=4, credit_milli=100)
        starts_ms, _ = await fail_always(budget)
        self.assertEqual(starts_ms, [0, 50])
        self.assertEqual(budget.tokens_milli, 2_000)


if __name__ == "__main__":
    unittest.main()
