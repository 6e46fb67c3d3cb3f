"""asyncio in a grade: the spec's microtasks run what is ready, and its scheduler runs the timers."""

import asyncio
import math
from collections import deque
from collections.abc import Awaitable, Callable
from contextvars import Context
from types import CoroutineType
from typing import Any

from .errors import BUGS, AmbientError
from .lost_work import failed_tasks, note_unretrieved

# Then the spec's promises get a turn, in case a task polls for one of them.
STEPS_PER_TURN = 1_000

type Future = asyncio.Future[Any]


class Loop(asyncio.AbstractEventLoop):
    def __init__(
        self,
        wake: Callable[[], None],
        on_bug: Callable[[BaseException], None],
        scheduler: Any,
    ) -> None:
        self._wake, self._on_bug, self._scheduler = wake, on_bug, scheduler
        self._ready: deque[asyncio.Handle] = deque()
        self._is_awake = False
        self._start_ms: int | None = None
        self._cancels: dict[int, Callable[[], None]] = {}
        # Held here, so that the garbage collector cannot end a task at a moment of its own choice.
        self.tasks: set[Future] = set()

    def start(self, work: Awaitable[Any], on_done: Callable[[Future], None]) -> None:
        """Runs a method up to its first wait, as `await` would, and reports when it is done."""
        if not isinstance(work, asyncio.Future):
            coroutine = work if type(work) is CoroutineType else wait_for(work)
            work = asyncio.Task(coroutine, loop=self, eager_start=True)
        if work.done():
            on_done(work)
        else:
            work.add_done_callback(on_done)

    def settle(self, future: Future, set_outcome: Callable[[Any], None], outcome: Any) -> None:
        self._is_awake = True
        if not future.done():
            set_outcome(outcome)
        self.drain()

    def drain(self) -> bool:
        """Returns whether work is left for another turn."""
        ready = self._ready
        for _ in range(STEPS_PER_TURN):
            if not ready:
                self._is_awake = False
                return False
            handle = ready.popleft()
            if not handle._cancelled:
                handle._run()
        self._wake()
        return True

    def call_soon(
        self, callback: Any, *args: Any, context: Context | None = None
    ) -> asyncio.Handle:
        handle = asyncio.Handle(callback, args, self, context)
        self._ready.append(handle)
        if not self._is_awake:
            self._is_awake = True
            self._wake()
        return handle

    call_soon_threadsafe = call_soon

    def time(self) -> float:
        now_ms: int = self._timers().now()
        # Counted from the first reading, so that a float of seconds is exact to the millisecond.
        if self._start_ms is None:
            self._start_ms = now_ms
        return (now_ms - self._start_ms) / 1000

    def call_at(
        self, when: float, callback: Any, *args: Any, **options: Any
    ) -> asyncio.TimerHandle:
        return self.call_later(when - self.time(), callback, *args, **options)

    def call_later(
        self, delay: float, callback: Any, *args: Any, context: Context | None = None
    ) -> asyncio.TimerHandle:
        timer = asyncio.TimerHandle(self.time() + delay, callback, args, self, context)

        def fire() -> None:
            del self._cancels[id(timer)]
            timer._run()

        if delay < math.inf:
            delay_ms = max(0, math.ceil(round(delay * 1000, 2)))
            self._cancels[id(timer)] = self._timers().after(delay_ms, fire)
        return timer

    def _timer_handle_cancelled(self, timer: asyncio.TimerHandle) -> None:
        if cancel := self._cancels.pop(id(timer), None):
            cancel()

    def _timers(self) -> Any:
        if self._scheduler is None:
            raise AmbientError("asyncio cannot wait for time to pass: this kata has no scheduler")
        return self._scheduler

    def create_future(self) -> Future:
        return asyncio.Future(loop=self)

    def create_task(self, work: Any, **options: Any) -> asyncio.Task[Any]:
        task = asyncio.Task(work, loop=self, **options)
        self.tasks.add(task)
        task.add_done_callback(self._end_task)
        return task

    def _end_task(self, task: Future) -> None:
        self.tasks.discard(task)
        if task._log_traceback:
            failed_tasks.add(task)

    def call_exception_handler(self, context: dict[str, Any]) -> None:
        """A callback has raised, or a failed task was dropped before anybody looked at it."""
        error = context.get("exception")
        if "handle" in context or isinstance(error, (AmbientError, *BUGS)):
            self._on_bug(error)
        else:
            note_unretrieved(error)

    def get_debug(self) -> bool:
        return False

    def is_running(self) -> bool:
        return True

    def is_closed(self) -> bool:
        return False


def always_async(call: Callable[..., Any]) -> Callable[..., Any]:
    """A function of the spec as an `async def`, which does nothing unless it is awaited."""

    async def function(*args: Any, **keywords: Any) -> Any:
        result = call(*args, **keywords)
        return await result if isinstance(result, asyncio.Future) else result

    return function


def sometimes_async(call: Callable[..., Any]) -> Callable[..., Any]:
    """A function of the spec that returns either a value or a coroutine."""

    def function(*args: Any, **keywords: Any) -> Any:
        result = call(*args, **keywords)
        return wait_for(result) if isinstance(result, asyncio.Future) else result

    return function


async def wait_for(work: Awaitable[Any]) -> Any:
    return await work
