"""Finds syntax errors and forbidden uses in an attempt, without running it."""

import ast
import json
from collections.abc import Iterator

from .allowed import FORBIDDEN, IMPORT, MODULES, RANDOM

MAX_DENIALS = 50
NEVER_TRUE = ("__name__ == '__main__'", "TYPE_CHECKING", "typing.TYPE_CHECKING")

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
    nodes = [node for top in tree.body for part in parts_that_run(top) for node in ast.walk(part)]
    uses = [*forbidden_imports(nodes), *forbidden_names(nodes)]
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


def forbidden_names(nodes: list[ast.AST]) -> Iterator[Use]:
    origins = origins_of_names(nodes)

    def full_name(node: ast.AST) -> str:
        match node:
            case ast.Name(name):
                return origins.get(name, "")
            case ast.Attribute(owner, name) if prefix := full_name(owner):
                return f"{prefix}.{name}"
        return ""

    for node in nodes:
        if isinstance(node, ast.Name | ast.Attribute):
            if (name := full_name(node)) in FORBIDDEN:
                yield node, name, FORBIDDEN[name]
        elif isinstance(node, ast.Call) and not node.args and not node.keywords:
            if full_name(node.func) == "random.Random":
                yield node, "random.Random()", RANDOM


def origins_of_names(nodes: list[ast.AST]) -> dict[str, str]:
    """What each imported or built-in name stands for, unless the attempt also defines that name."""
    origins = {name: name for name in FORBIDDEN if "." not in name}
    defined = set()
    for node in nodes:
        match node:
            case ast.Name(name, ast.Store()) | ast.arg(name) | ast.FunctionDef(name):
                defined.add(name)
            case ast.Import(names):
                origins |= {it.asname or it.name: it.name for it in names}
            case ast.ImportFrom(module, names):
                origins |= {it.asname or it.name: f"{module}.{it.name}" for it in names}
    return {name: origin for name, origin in origins.items() if name not in defined}
