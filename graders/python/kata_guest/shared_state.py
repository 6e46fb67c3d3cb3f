"""Finds state that all instances share. It carries data from one test into the next."""

import ast
import functools
import gc
import itertools
import sys
from collections.abc import Iterator
from types import FunctionType
from typing import Any, NamedTuple

from .fingerprint import CONTAINERS, fingerprint, is_constant

MAX_PLACES = 3
CACHE = type(functools.cache(len))
NOTES = {
    "default": "Line {line} creates the default of `{name}` only once, so all instances share it, even across tests. Make the default None, and create the value in the function.",
    "attribute": "Line {line} creates `{name}` on the class, so all instances share it, even across tests. Create it in __init__ instead.",
    "variable": "Line {line} creates `{name}` on the module, so all instances share it, even across tests. Create it in __init__ instead.",
    "counter": "Line {line} creates `{name}`, a counter that all instances share, even across tests. That is harmless if its value never shows in a result. Otherwise, create it in __init__.",
    "cache": "Line {line} gives `{name}` one cache that all instances share, even across tests. It keeps a result after your data has changed.",
    "closure": "Line {line} gives `{name}` variables that all instances share, even across tests. Create them in __init__ instead.",
}


class Place(NamedTuple):
    kind: str
    name: str
    # The class of an attribute, or the function of a default.
    owner: str = ""


class SharedState:
    """Make it as soon as the module has loaded."""

    def __init__(self, module_name: str, source: str) -> None:
        self._module, self._source = sys.modules[module_name], source
        self._at_load = self._fingerprints()
        self._empty = [place for place, value in self._places() if is_empty_container(value)]

    def changed(self) -> str:
        """A note on the state that has changed since the module loaded. Empty if there is none."""
        now = self._fingerprints()
        return self._note([place for place in now if now[place] != self._at_load.get(place)])

    def changeable(self) -> str:
        """The same for state that is there to be changed, which other tests may have done."""
        nodes = ast.walk(self._tree)
        names = [name for node in nodes if isinstance(node, ast.Global) for name in node.names]
        return self.changed() or self._note([*self._empty, *(Place("variable", it) for it in names)])

    @functools.cached_property
    def _tree(self) -> ast.Module:
        return ast.parse(self._source)

    def _fingerprints(self) -> dict[Place, list[object]]:
        return {place: fingerprint(value, self._module.__name__) for place, value in self._places()}

    def _places(self) -> Iterator[tuple[Place, object]]:
        waiting: list[tuple[str, Any]] = [("", self._module)]
        for owner, holder in waiting:
            for name, value in list(vars(holder).items()):
                if self._is_own_class(value, holder, name):
                    waiting.append((name, value))
                    continue
                name = name.removeprefix(f"_{owner.lstrip('_')}") if f"{owner}__" in name else name
                yield from self._places_in_function(name, owner, value)
                if not name.startswith("_") or not name.endswith("_"):
                    yield Place("attribute" if owner else "variable", name, owner), value

    def _is_own_class(self, value: object, holder: object, name: str) -> bool:
        prefix = f"{holder.__qualname__}." if isinstance(holder, type) else ""
        is_own = isinstance(value, type) and value.__module__ == self._module.__name__
        return is_own and value.__qualname__ == prefix + name  # type: ignore[attr-defined]

    def _places_in_function(
        self, name: str, owner: str, value: Any
    ) -> Iterator[tuple[Place, object]]:
        if isinstance(value, property):
            value = value.fget
        while isinstance(value, (FunctionType, CACHE, staticmethod, classmethod)):
            if isinstance(value, CACHE):
                yield Place("cache", name, owner), has_stale_entries(value)
            elif isinstance(value, FunctionType) and value.__globals__ is vars(self._module):
                for parameter, default in defaults_of(value).items():
                    yield Place("default", parameter, f"{owner}.{name}"), default
                if value.__closure__:
                    yield Place("closure", name, owner), value.__closure__
            value = getattr(value, "__wrapped__", None)

    def _note(self, places: list[Place]) -> str:
        counters = {it for it, value in self._places() if type(value) in (int, itertools.count)}
        found = {
            (line, "counter" if it in counters else it.kind, it.name)
            for it in places
            if (line := line_of(it, self._tree))
        }
        notes = [NOTES[kind].format(line=line, name=name) for line, kind, name in sorted(found)]
        return " ".join(notes[:MAX_PLACES])


def is_empty_container(value: object) -> bool:
    is_standard = type(value).__module__ in sys.stdlib_module_names
    return is_standard and isinstance(value, CONTAINERS) and not value


def defaults_of(function: FunctionType) -> dict[str, object]:
    code = function.__code__
    names = reversed(code.co_varnames[: code.co_argcount])
    return dict(zip(names, reversed(function.__defaults__ or ()))) | (function.__kwdefaults__ or {})


def has_stale_entries(cache: Any) -> bool:
    """A cache from constants to constants is harmless. One with `self` or a list in it is not."""
    held: list[object] = []
    for it in gc.get_referents(cache):
        if type(it) is dict and it is not vars(cache):
            # A bounded cache has links as its values, and refers to its results directly.
            held += [*it, *(it.values() if cache.cache_info().maxsize is None else ())]
        elif it is not vars(cache) and not callable(it):
            held.append(it)
    return not all(is_constant(it) for it in held)


def line_of(place: Place, tree: ast.Module) -> int | None:
    """None for what the attempt has not written, such as an import."""
    scope: ast.AST = tree
    for name in filter(None, place.owner.split(".")):
        scope = definition_in(scope, name) or scope
    if place.kind in ("cache", "closure") and (function := definition_in(scope, place.name)):
        return min(it.lineno for it in (function, *function.decorator_list))
    for node in (*ast.walk(scope), *ast.walk(tree)):
        match node:
            case ast.arg(place.name) if place.kind == "default":
                return node.lineno
            case ast.Name(place.name, ast.Store()) if place.kind != "default":
                return node.lineno
            case ast.Attribute(_, place.name, ast.Store()) if place.kind == "attribute":
                return node.lineno
    return None


type Definition = ast.FunctionDef | ast.AsyncFunctionDef | ast.ClassDef


def definition_in(scope: ast.AST, name: str) -> Definition | None:
    for node in ast.walk(scope):
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef | ast.ClassDef):
            if node.name == name:
                return node
    return None
