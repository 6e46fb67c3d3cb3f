"""Notices a coroutine that nobody awaited, and a task's exception that nobody retrieved."""

import asyncio
import gc
import linecache
import sys
import warnings
import weakref
from types import CoroutineType
from typing import Any

from .modules import loaded_files

MAX_NOTES = 2
MAX_TEXT_LENGTH = 200

notes: dict[str, None] = {}
failed_tasks: weakref.WeakSet[asyncio.Future[Any]] = weakref.WeakSet()
# What the garbage collector frees may be left over from an earlier test, or from a crashed instance.
is_collecting = False


def watch_lost_work() -> None:
    """It slows coroutines down, so a budget is measured without it."""
    sys.set_coroutine_origin_tracking_depth(3)
    vars(warnings)["_warn_unawaited_coroutine"] = note_unawaited
    gc.callbacks.append(note_collection)


def forget_lost_work() -> None:
    notes.clear()
    failed_tasks.clear()


def describe_lost_work() -> str:
    """A note on what was lost since `forget_lost_work`. Empty if nothing was."""
    for task in failed_tasks:
        if task._log_traceback:
            note_unretrieved(task._exception)
    return " ".join(list(notes)[:MAX_NOTES])


def note_collection(phase: str, info: object) -> None:
    global is_collecting
    is_collecting = phase == "start"


def note_unawaited(coroutine: CoroutineType[Any, Any, Any]) -> None:
    places = [(file, line) for file, line, _ in coroutine.cr_origin or () if file in loaded_files]
    if is_collecting or not places:
        return
    file, line = places[0]
    is_own = coroutine.cr_code.co_filename in loaded_files
    name = f"coroutine {coroutine.__qualname__!r}" if is_own else "a coroutine"
    code = linecache.getline(file, line).strip()[:MAX_TEXT_LENGTH]
    notes[f"In line {line}, {name} was never awaited, so it never ran: `{code}`."] = None


def note_unretrieved(error: BaseException | None) -> None:
    line = None
    entry = error and error.__traceback__
    while entry:
        if entry.tb_frame.f_code.co_filename in loaded_files:
            line = entry.tb_lineno
        entry = entry.tb_next
    if is_collecting or line is None:
        return
    raised = f"{type(error).__name__}: {error}".removesuffix(": ")[:MAX_TEXT_LENGTH]
    notes[f"In line {line}, a task raised `{raised}`, and that exception was never retrieved."] = None
