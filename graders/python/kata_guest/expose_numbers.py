"""Lets the simulator lower each number that could be a cache's cap, as expose-numbers.ts does."""

import ast

NUMBER_HOOK = "__kata_number__"


class ExposeNumbers(ast.NodeTransformer):
    """Turns `5_000` into `__kata_number__(place, 5_000) or 5_000`."""

    def __init__(self) -> None:
        self.place = 0

    def visit(self, node: ast.AST) -> ast.AST:
        if isinstance(node, ast.pattern):
            return node
        if not isinstance(node, ast.expr) or not is_number(node):
            return self.generic_visit(node)
        self.place += 1
        asked = ast.Call(ast.Name(NUMBER_HOOK), [ast.Constant(self.place), node])
        return ast.copy_location(ast.BoolOp(ast.Or(), [asked, node]), node)


def is_number(node: ast.AST) -> bool:
    """`10 * 1_000` and `2 ** 16` are one number each."""
    match node:
        case ast.Constant(value):
            return type(value) in (int, float)
        case ast.BinOp(left, ast.Mult() | ast.Pow() | ast.LShift(), right):
            return is_number(left) and is_number(right)
    return False
