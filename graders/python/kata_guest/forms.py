"""The less usual forms that a value of a declared type can take. bridge/variety.ts picks one."""

import asyncio
from collections.abc import Callable
from types import MappingProxyType
from typing import Any

from .event_loop import always_async, wait_for

COLLECTIONS = {"tuple": tuple, "iterator": iter, "mappingproxy": MappingProxyType}


class Task(asyncio.Task[Any]):
    def __repr__(self) -> str:
        """The usual text has a serial number, which a replay would not repeat."""
        return "<Task>"


def collection_as(form: str, items: Any) -> object:
    return COLLECTIONS[form](items)


def varying_async(
    call: Callable[..., Any], pick_form: Callable[[], str], may_return_value: bool
) -> Callable[..., Any]:
    """A function of the spec as a plain `def` that returns a coroutine, a Task or a Future."""

    def function(*args: Any, **keywords: Any) -> Any:
        if may_return_value:
            result = call(*args, **keywords)
            return awaitable_as(pick_form(), result) if asyncio.isfuture(result) else result
        form = pick_form()
        if form == "coroutine":
            return always_async(call)(*args, **keywords)
        return awaitable_as(form, outcome_of(lambda: call(*args, **keywords)))

    return function


def awaitable_as(form: str, future: asyncio.Future[Any]) -> object:
    if form == "Future":
        return future
    if form == "Task":
        return Task(wait_for(future), loop=future.get_loop(), eager_start=True)
    return wait_for(future)


def outcome_of(call: Callable[[], Any]) -> asyncio.Future[Any]:
    """A future, even if the call returns or raises at once."""
    future = asyncio.get_running_loop().create_future()
    try:
        result = call()
    except Exception as error:
        future.set_exception(error)
        return future
    if asyncio.isfuture(result):
        return result
    future.set_result(result)
    return future
