"""Finds syntax errors and forbidden uses in an attempt, without running it."""

import ast
import builtins
import json
from collections.abc import Iterator

from .allowed import FORBIDDEN, IMPORT, MODULES, RANDOM
from .scopes import Names, nodes_with_names

MAX_DENIALS = 50
NEVER_TRUE = (
    "__name__ == '__main__'",
    "'__main__' == __name__",
    "TYPE_CHECKING",
    "typing.TYPE_CHECKING",
)
FORBIDDEN_BUILT_INS = FORBIDDEN.keys() & vars(builtins).keys()

type Use = tuple[ast.stmt | ast.expr, str, tuple[str, str]]


def screen(source: str, file: str) -> str:
    """Returns a `Refusal` of the grader's model, as JSON."""
    try:
        tree = ast.parse(source, file)
        compile(tree, file, "exec")
    except (SyntaxError, RecursionError, MemoryError) as error:
        problem = {
            "file": file,
            "line": getattr(error, "lineno", None) or 1,
            "column": getattr(error, "offset", None) or 1,
            "code": type(error).__name__,
            "message": getattr(error, "msg", "the code is nested too deeply"),
        }
        return json.dumps({"denials": [], "syntaxErrors": [problem]})
    nodes = list(nodes_with_names([part for top in tree.body for part in parts_that_run(top)]))
    uses = list(forbidden_imports([node for node, _ in nodes]))
    uses += [use for node, names in nodes for use in forbidden_name(node, names)]
    uses.sort(key=lambda use: (use[0].lineno, use[0].col_offset))
    denials = [
        dict(
            file=file, line=at.lineno, column=at.col_offset + 1, what=what, why=why, instead=instead
        )
        for at, what, (why, instead) in uses[:MAX_DENIALS]
    ]
    return json.dumps({"denials": denials, "syntaxErrors": []})


def parts_that_run(statement: ast.stmt) -> list[ast.stmt]:
    """A block that a grade never runs may do anything."""
    if isinstance(statement, ast.If) and ast.unparse(statement.test) in NEVER_TRUE:
        return statement.orelse
    return [statement]


def forbidden_imports(nodes: list[ast.AST]) -> Iterator[Use]:
    for node in nodes:
        if isinstance(node, ast.Import):
            refused = [it.name for it in node.names if not is_allowed(it.name)]
        elif isinstance(node, ast.ImportFrom):
            module = "." * node.level + (node.module or "")
            refused = (
                [] if all(is_allowed(f"{module}.{it.name}") for it in node.names) else [module]
            )
        else:
            continue
        for name in refused:
            yield node, f"import {name}", FORBIDDEN.get(name, IMPORT)


def is_allowed(name: str) -> bool:
    return any(f"{name}.".startswith(f"{module}.") for module in (*MODULES, "kata_kit"))


def forbidden_name(node: ast.AST, names: Names) -> Iterator[Use]:
    if isinstance(node, ast.Name | ast.Attribute):
        if (name := full_name(node, names).removeprefix("builtins.")) in FORBIDDEN:
            yield node, name, FORBIDDEN[name]
    elif isinstance(node, ast.Call) and not node.args and not node.keywords:
        if full_name(node.func, names) == "random.Random":
            yield node, "random.Random()", RANDOM


def full_name(node: ast.AST, names: Names) -> str:
    """What an expression imports, or which built-in it is. Empty for anything else."""
    match node:
        case ast.Name(name):
            return names.get(name, name if name in FORBIDDEN_BUILT_INS else "")
        case ast.Attribute(owner, name) if prefix := full_name(owner, names):
            return f"{prefix}.{name}"
    return ""
