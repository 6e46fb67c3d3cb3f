"""Runs once, in the build. What it leaves in memory is all that a graded attempt can import."""

import asyncio
import dataclasses
import functools
import gc
import importlib
import importlib.machinery
import os
import random
import sys
import time
import uuid
import warnings
from collections.abc import Callable
from types import CodeType
from typing import Any

from .allowed import CLOCK, MODULES, RANDOM, RANDOM_FUNCTIONS, TIME_FUNCTIONS
from .errors import AmbientError
from .examples import TestLoop
from .modules import loaded_files
from .wide_sizes import widen_sizes

# The standard library imports these only when it needs them.
LATE_IMPORTS = (
    "_ast_unparse _pylong _strptime collections.abc difflib unittest.async_case unittest.mock"
)
ENCODINGS = """ascii cp437 cp1252 hex_codec idna latin_1 punycode raw_unicode_escape unicode_escape
    utf_8_sig utf_16 utf_16_be utf_16_le utf_32 utf_32_be utf_32_le"""

# Freeing Pyodide's modules would call JavaScript that a grade does not have.
hidden: list[object] = []


def prepare() -> None:
    encodings = [f"encodings.{name}" for name in ENCODINGS.split()]
    kit = [name.removesuffix(".py") for name in os.listdir() if name.endswith(".py")]
    for name in [*sorted(MODULES), *LATE_IMPORTS.split(), *encodings, *kit]:
        importlib.import_module(name)
    hide_pyodide()
    refuse_ambient_functions()
    widen_sizes()
    # A system boots thousands of times, and each boot defines its dataclasses again.
    vars(dataclasses)["exec"] = lambda source, *scopes: exec(compile_once(source), *scopes)
    # The coroutines of a crashed instance never finish, which is no news.
    sys.unraisablehook = lambda unraisable: None
    warnings.simplefilter("ignore")
    for stream in (sys.stdout, sys.stderr):
        stream.reconfigure(errors="backslashreplace")
    gc.collect()
    gc.freeze()


def hide_pyodide() -> None:
    names = [it for it in sys.modules if it.startswith(("pyodide", "_pyodide")) or it == "js"]
    hidden.extend([sys.meta_path, asyncio._get_running_loop(), *map(sys.modules.pop, names)])
    sys.meta_path = [importlib.machinery.BuiltinImporter]
    asyncio._set_running_loop(None)
    asyncio.run = asyncio.runners.run
    asyncio.new_event_loop = asyncio.events.new_event_loop = TestLoop
    asyncio.set_event_loop = asyncio.events.set_event_loop = lambda loop: None


def refuse_ambient_functions() -> None:
    """The clock stands still and randomness is fixed anyway, but an error says what to use."""
    for module, names, advice in (
        (time, TIME_FUNCTIONS, CLOCK),
        (random, RANDOM_FUNCTIONS, RANDOM),
        (uuid, ["uuid4"], RANDOM),
    ):
        for name in names:
            refusing = refuse(getattr(module, name), f"{module.__name__}.{name}", advice[1])
            setattr(module, name, refusing)


def refuse(real: Callable[..., Any], name: str, instead: str) -> Callable[..., Any]:
    def refusing(*args: Any, **keywords: Any) -> Any:
        # logging and unittest may read the clock.
        if sys._getframe(1).f_code.co_filename in loaded_files:
            raise AmbientError(f"{name} is not available in a kata: {instead}")
        return real(*args, **keywords)

    return refusing


@functools.cache
def compile_once(source: str) -> CodeType:
    return compile(source, "<dataclass>", "exec")
