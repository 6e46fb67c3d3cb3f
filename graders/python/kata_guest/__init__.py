"""The Python end of the bridge. The build imports it, and ships the interpreter's memory."""

from asyncio import _set_running_loop as set_running_loop
from gc import collect

from .errors import RunEnded, derived_error, describe_error, foreign_error
from .event_loop import Loop, always_async, sometimes_async
from .examples import find_tests, run_test, test_name
from .forms import collection_as, varying_async
from .kept_entries import kept_entries
from .lost_work import describe_lost_work, forget_lost_work, watch_lost_work
from .modules import load_kit, load_module, record_class
from .mute_output import mute_output
from .screen import screen
from .shared_state import SharedState
from .stand_in import busy_loop
from .values import Foreign, Port, kind_of, overwrite, plain
