"""Runs an attempt's source as a module."""

import ast
import dataclasses
import functools
import linecache
import sys
from collections.abc import Callable
from types import CodeType, ModuleType

from .expose_numbers import NUMBER_HOOK, ExposeNumbers

loaded_files: set[str] = set()


def load_module(
    name: str, source: str, file: str, ask_number: Callable[[int, int], int] | None = None
) -> ModuleType:
    """Each call makes a module with variables of its own, as each boot of a system needs."""
    module = sys.modules[name] = ModuleType(name)
    vars(module).update({"__file__": file, NUMBER_HOOK: ask_number})
    exec(compiled(source, file, ask_number is not None), vars(module))
    return module


@functools.cache
def compiled(source: str, file: str, exposes_numbers: bool) -> CodeType:
    loaded_files.add(file)
    linecache.cache[file] = (len(source), None, source.splitlines(keepends=True), file)
    if not exposes_numbers:
        return compile(source, file, "exec")
    tree = ExposeNumbers().visit(ast.parse(source, file))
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
