"""What an attempt may use. These lists give advice; WebAssembly is what contains the attempt."""

MODULES = frozenset(
    """__future__ abc array asyncio base64 binascii bisect builtins calendar cmath codecs collections
    contextlib contextvars copy csv dataclasses datetime decimal enum fnmatch fractions functools graphlib
    hashlib heapq hmac inspect io ipaddress itertools json logging math numbers operator pickle pprint
    queue random re statistics string struct sys textwrap threading time traceback types typing unicodedata
    unittest urllib.parse uuid warnings weakref zlib""".split()
)

CLOCK = ("it uses the real clock", "use the clock or scheduler that the kata passes in, if any")
RANDOM = (
    "its result is different in every run",
    "use the random that the kata passes in, a counter, or random.Random(seed)",
)
FILES = ("an attempt has no files and no input", "keep your data in variables")
THREADS = ("an attempt runs in a single thread", "call the function directly")
DYNAMIC = ("it runs code that cannot be checked", "write the code out")
IMPORT = (
    "an attempt is one file, with no packages and no access to the machine",
    "use kata_kit, or standard modules such as collections, heapq, bisect and asyncio",
)

TIME_FUNCTIONS = """time time_ns monotonic monotonic_ns perf_counter perf_counter_ns process_time
    process_time_ns sleep""".split()
RANDOM_FUNCTIONS = """random randint randrange choice choices sample shuffle uniform getrandbits
    randbytes gauss normalvariate expovariate seed SystemRandom""".split()

FORBIDDEN: dict[str, tuple[str, str]] = {
    **{f"time.{name}": CLOCK for name in TIME_FUNCTIONS},
    **{f"datetime.datetime.{name}": CLOCK for name in ("now", "utcnow", "today")},
    "datetime.date.today": CLOCK,
    **{f"random.{name}": RANDOM for name in RANDOM_FUNCTIONS},
    **{f"uuid.uuid{version}": RANDOM for version in (1, 4, 6, 7)},
    "secrets": RANDOM,
    **dict.fromkeys(("open", "io.open", "input", "breakpoint"), FILES),
    **dict.fromkeys(("threading.Thread", "threading.Timer", "asyncio.to_thread"), THREADS),
    **dict.fromkeys(("eval", "exec", "__import__"), DYNAMIC),
}
