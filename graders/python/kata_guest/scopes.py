"""Tells what each name in an attempt stands for, by Python's rules of scope."""

import ast
from collections import ChainMap
from collections.abc import Iterator

# For each name, the full name of what it imports, or "" if the attempt defines it.
type Names = ChainMap[str, str]

FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef, ast.Lambda)
SCOPES = (*FUNCTIONS, ast.ClassDef, ast.ListComp, ast.SetComp, ast.DictComp, ast.GeneratorExp)


def nodes_with_names(statements: list[ast.stmt]) -> Iterator[tuple[ast.AST, Names]]:
    """Each node, with the names that it sees. Any other name is a built-in."""
    module: Names = ChainMap(bindings(statements))
    for node in (it for statement in statements for it in ast.walk(statement)):
        if isinstance(node, ast.Global):
            module.update({name: "" for name in node.names if name not in module})
    # A function does not see the names in the body of its class.
    waiting: list[tuple[ast.AST, Names, Names]] = [(it, module, module) for it in statements]
    while waiting:
        node, seen, inherited = waiting.pop()
        yield node, seen
        children = list(ast.iter_child_nodes(node))
        if not isinstance(node, SCOPES):
            waiting += [(child, seen, inherited) for child in children]
            continue
        own = bindings(children)
        inner = inherited.new_child(own)
        passed_on = inherited if isinstance(node, ast.ClassDef) else inner
        for child in children:
            # Decorators, defaults and the like also see the names around the definition.
            names = inner if isinstance(child, ast.stmt) else seen.new_child(own)
            waiting.append((child, names, passed_on))


def bindings[Node: ast.AST](nodes: list[Node]) -> dict[str, str]:
    """The names that these nodes bind in their own scope."""
    imported: dict[str, str] = {}
    defined: set[str] = set()
    waiting: list[ast.AST] = list(nodes)
    while waiting:
        match node := waiting.pop():
            case ast.Import(names):
                imported |= {it.asname or it.name: it.name for it in names}
            case ast.ImportFrom(module, names):
                imported |= {it.asname or it.name: f"{module}.{it.name}" for it in names}
            case ast.Name(name, ast.Store()) | ast.arg(name) | ast.MatchMapping(rest=str(name)):
                defined.add(name)
            # A function, a class, a type parameter, an `except … as` or a capture in a pattern.
            case ast.AST(name=str(name)) if not isinstance(node, ast.alias):
                defined.add(name)
        if not isinstance(node, SCOPES):
            waiting += ast.iter_child_nodes(node)
        elif isinstance(node, ast.expr) and not isinstance(node, ast.Lambda):
            # An assignment expression in a comprehension binds its name outside.
            defined |= {it.target.id for it in ast.walk(node) if isinstance(it, ast.NamedExpr)}
    return imported | dict.fromkeys(defined, "")
