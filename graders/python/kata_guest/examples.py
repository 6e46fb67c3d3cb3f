"""Runs example tests, which are plain unittest."""

import asyncio
import functools
import inspect
import ntpath
import traceback
import unittest
from typing import Any

from .lost_work import describe_lost_work, forget_lost_work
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
        places = [f"{ntpath.basename(it.filename)}, line {it.lineno}: {it.line}" for it in frames]
        return "\n".join([f"{kind.__name__}: {error}".rstrip(), *places[-1:]])


def find_tests(source: str, file: str) -> list[unittest.TestCase]:
    asyncio._set_running_loop(None)
    module = load_module("examples", source, file)
    tests = [test for suite in unittest.TestLoader().loadTestsFromModule(module) for test in suite]
    # Those who are used to pytest write plain functions.
    functions = [it for name, it in vars(module).items() if name.startswith("test_")]
    tests += [function_test(it) for it in functions if inspect.isfunction(it)]
    return sorted(tests, key=lambda test: source.find(f"def {test.id().split('.')[-1]}("))


def function_test(function: Any) -> unittest.TestCase:
    if not inspect.iscoroutinefunction(function):
        return unittest.FunctionTestCase(function)
    return unittest.FunctionTestCase(functools.wraps(function)(lambda: asyncio.run(function())))


def test_name(test: unittest.TestCase) -> str:
    return test.id().split(".")[-1].removeprefix("test_").replace("_", " ")


def run_test(test: unittest.TestCase) -> dict[str, str] | None:
    """Returns None for a skipped test."""
    result = Result()
    forget_lost_work()
    unittest.TestSuite([test]).run(result)
    if problems := result.errors + result.failures:
        return {"failure": f"{problems[0][1]}\n{describe_lost_work()}".rstrip()}
    if result.unexpectedSuccesses:
        return {"failure": "It was expected to fail, but passed."}
    return None if result.skipped else {}
