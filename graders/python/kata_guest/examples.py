"""Runs example tests, which are plain unittest."""

import asyncio
import os.path
import traceback
import unittest
from typing import Any

from .modules import load_module, loaded_files


class TestLoop(asyncio.BaseEventLoop):
    """asyncio's own loop, without I/O. Instead of waiting, it moves its clock."""

    def __init__(self) -> None:
        super().__init__()
        self._selector = self
        self._now = 0.0

    def time(self) -> float:
        return self._now

    def select(self, timeout: float | None) -> None:
        if timeout is None:
            raise RuntimeError("the test awaits something that never finishes")
        self._now += timeout

    def set_debug(self, enabled: bool) -> None:
        self._debug = False

    def _process_events(self, events: None) -> None:
        pass

    def _write_to_self(self) -> None:
        pass


class Result(unittest.TestResult):
    def _exc_info_to_string(self, info: Any, test: unittest.TestCase) -> str:
        kind, error, entry = info
        frames = [it for it in traceback.extract_tb(entry) if it.filename in loaded_files]
        places = [f"{os.path.basename(it.filename)}, line {it.lineno}: {it.line}" for it in frames]
        return "\n".join([f"{kind.__name__}: {error}".rstrip(), *places[-1:]])


def run_examples(source: str, file: str) -> list[dict[str, str]]:
    asyncio._set_running_loop(None)
    loader = unittest.TestLoader()
    suites = loader.loadTestsFromModule(load_module("examples", source, file))
    tests = [test for suite in suites for test in suite]
    tests.sort(key=lambda test: source.find(f"def {test._testMethodName}("))
    return [run_test(test) for test in tests]


def run_test(test: unittest.TestCase) -> dict[str, str]:
    result = Result()
    unittest.TestSuite([test]).run(result)
    outcome = {"name": test._testMethodName.removeprefix("test_").replace("_", " ")}
    if problems := result.errors + result.failures:
        outcome["failure"] = problems[0][1]
    return outcome
