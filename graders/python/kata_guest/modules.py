"""Runs an attempt's source as a module."""

import ast
import builtins
import dataclasses
import functools
import linecache
import sys
from collections.abc import Callable
from types import CodeType, ModuleType

from . import wide_sizes
from .expose_numbers import NUMBER_HOOK, ExposeNumbers
from .wide_hash import wide_hash
from .wide_limits import LIMIT_HOOK, WidenLimits, uses_maxsize, with_wide_limits

loaded_files: set[str] = set()


def load_module(
    name: str,
    source: str,
    file: str,
    ask_number: Callable[[int, int], int] | None = None,
    ask_hash_seed: Callable[[], int] = lambda: 0,
) -> ModuleType:
    """Each call makes a module with variables of its own, as each boot of a system needs."""
    module = sys.modules[name] = ModuleType(name)
    vars(module).update({"__file__": file, NUMBER_HOOK: ask_number, LIMIT_HOOK: with_wide_limits})
    code = compiled(source, file, ask_number is not None)
    vars(module)["__builtins__"] = builtins_for(source, ask_hash_seed)
    exec(code, vars(module))
    return module


def builtins_for(source: str, ask_hash_seed: Callable[[], int]) -> dict[str, object]:
    uses_hash, has_long_sequences = widen_for(source)
    wide: dict[str, object] = {}
    if uses_hash:
        wide["hash"] = wide_hash(ask_hash_seed)
    if has_long_sequences:
        wide["len"] = wide_sizes.wide_len
    return vars(builtins) | wide if wide else vars(builtins)


@functools.cache
def widen_for(source: str) -> tuple[bool, bool]:
    """The 64-bit stand-ins are slower, so only code that can tell the difference gets them.

    Installs those of the standard library. Returns whether the code needs `hash`, and `len`.
    """
    tree = ast.parse(source)
    has_long_sequences = wide_sizes.may_have_long_sequences(tree)
    if has_long_sequences:
        wide_sizes.widen_bisect()
    if wide_sizes.may_have_long_deques(tree):
        wide_sizes.widen_deque()
    if wide_sizes.may_have_long_items(tree):
        wide_sizes.widen_array()
    uses_hash = any(isinstance(node, ast.Name) and node.id == "hash" for node in ast.walk(tree))
    return uses_hash, has_long_sequences


@functools.cache
def compiled(source: str, file: str, exposes_numbers: bool) -> CodeType:
    loaded_files.add(file)
    linecache.cache[file] = (len(source), None, source.splitlines(keepends=True), file)
    tree = ast.parse(source, file)
    if exposes_numbers:
        tree = ExposeNumbers().visit(tree)
    if uses_maxsize(tree):
        tree = WidenLimits().visit(tree)
    return compile(ast.fix_missing_locations(tree), file, "exec")


def load_kit(hash32: Callable[[str, int], int]) -> None:
    """Gives `kata_kit` the grader's own hash, which has the same results and is much faster."""
    vars(sys.modules["kata_kit"])["hash32"] = hash32


def record_class(module: ModuleType, name: str, fields: str) -> object:
    """The attempt's class for a record. An attempt need not keep a class that it only receives."""
    own = vars(module).get(name)
    if own is None or getattr(own, "_is_protocol", False):
        return default_class(name, fields)
    return own


@functools.cache
def default_class(name: str, fields: str) -> type:
    return dataclasses.make_dataclass(
        name, [(it, object, None) for it in fields.split()], frozen=True
    )
