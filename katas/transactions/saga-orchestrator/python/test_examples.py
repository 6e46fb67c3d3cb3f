import asyncio
import json
import unittest

from kata_kit import Json, VirtualScheduler
from saga_orchestrator import Compensated, Completed, DefiniteFailure, SagaOrchestrator, Step


class MemoryLog:
    def __init__(self) -> None:
        self.records: dict[str, list[str]] = {}
        self.closed: set[str] = set()

    async def append(self, saga_id: str, record: Json) -> None:
        self.records.setdefault(saga_id, []).append(json.dumps(record))
        if isinstance(record, dict) and record.get("closed"):
            self.closed.add(saga_id)

    async def read(self, saga_id: str) -> list[Json]:
        return [json.loads(record) for record in self.records.get(saga_id, [])]

    async def open(self) -> list[str]:
        return [saga_id for saga_id in self.records if saga_id not in self.closed]


class SagaOrchestratorExamples(unittest.IsolatedAsyncioTestCase):
    async def asyncSetUp(self) -> None:
        self.scheduler = VirtualScheduler()
        self.log = MemoryLog()
        self.calls: list[str] = []

    def step(self, name: str, answer: str | Exception) -> Step:
        async def action(input: Json, outputs: object, key: str) -> Json:
            self.calls.append(key)
            if isinstance(answer, Exception):
                raise answer
            if answer == "never":
                await asyncio.Event().wait()
            return answer

        async def compensate(input: Json, output: object, key: str) -> None:
            self.calls.append(key)

        return Step(name, action, compensate)

    def boot(self, charge: str | Exception) -> SagaOrchestrator:
        steps = [self.step("reserve", "reserved"), self.step("charge", charge)]
        return SagaOrchestrator(
            steps=steps, log=self.log, scheduler=self.scheduler, max_attempts=2, backoff_ms=100
        )

    async def test_runs_the_steps_in_order_and_only_once_per_id(self) -> None:
        orchestrator = self.boot(charge="paid")
        for _ in range(2):
            self.assertEqual(await orchestrator.run("o1", None), Completed(["reserved", "paid"]))
        self.assertEqual(self.calls, ["o1/reserve/do", "o1/charge/do"])

    async def test_undoes_the_earlier_steps_after_a_definite_failure(self) -> None:
        result = await self.boot(charge=DefiniteFailure()).run("o1", None)
        self.assertEqual(result, Compensated(failed_step="charge"))
        self.assertEqual(self.calls[2:], ["o1/reserve/undo"])

    async def test_retries_a_step_whose_outcome_is_unknown_and_then_undoes_it_too(self) -> None:
        run = asyncio.create_task(self.boot(charge=TimeoutError()).run("o1", None))
        await self.scheduler.advance(100)
        self.assertEqual(
            self.calls[1:], ["o1/charge/do", "o1/charge/do", "o1/charge/undo", "o1/reserve/undo"]
        )
        await run

    async def test_a_successor_closes_what_a_crash_left_open(self) -> None:
        stalled = asyncio.create_task(self.boot(charge="never").run("o1", None))
        await self.scheduler.advance(0)
        self.assertEqual(await self.log.open(), ["o1"])
        await self.boot(charge="paid").recover()
        self.assertEqual(await self.log.open(), [])
        stalled.cancel()


if __name__ == "__main__":
    unittest.main()
