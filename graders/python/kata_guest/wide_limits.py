"""Lets a built-in method take `sys.maxsize` as "no limit", as in `text.split(",", sys.maxsize)`."""

import ast
import re
from collections.abc import Callable
from types import BuiltinMethodType
from typing import Any

from .wide_sizes import clamped

LIMIT_HOOK = "__kata_limit__"
METHODS = frozenset(
    """insert split rsplit replace sub subn match fullmatch search findall finditer read readline
    field_size_limit""".split()
)


class WidenLimits(ast.NodeTransformer):
    """Turns `text.split(…)` into `__kata_limit__(text.split)(…)`."""

    def visit_Call(self, node: ast.Call) -> ast.AST:
        self.generic_visit(node)
        if isinstance(node.func, ast.Attribute) and node.func.attr in METHODS:
            node.func = ast.copy_location(ast.Call(ast.Name(LIMIT_HOOK), [node.func]), node.func)
        return node


def uses_maxsize(tree: ast.AST) -> bool:
    for node in ast.walk(tree):
        match node:
            case ast.Attribute(ast.Name("sys"), "maxsize") | ast.alias("maxsize"):
                return True
    return False


def with_wide_limits(method: Any) -> Callable[..., Any]:
    if type(method) is not BuiltinMethodType and method not in (re.split, re.sub, re.subn):
        return method

    def call(*args: Any, **keywords: Any) -> Any:
        try:
            return method(*args, **keywords)
        except OverflowError:
            pass
        if method.__name__ == "insert":
            index, item = args
            return method(clamped(index) if index > 0 else -clamped(-index), item)
        return method(*map(clamped, args), **{name: clamped(it) for name, it in keywords.items()})

    return call
