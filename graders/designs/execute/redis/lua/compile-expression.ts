import type {
  CallExpression,
  Expression,
  Identifier,
  IndexExpression,
  MemberExpression,
  TableConstructorExpression,
} from "luaparse";
import { DATA_COMMANDS } from "../commands/call.ts";
import { codeOf, spend, unsupported, type Frame, type Scope } from "./frame.ts";
import { FUNCTIONS, OPERATORS } from "./library.ts";
import { asTable, isTrue, setField, tableOf, type LuaValue } from "./lua-value.ts";

type Evaluate<T = LuaValue> = (frame: Frame) => T;

/** @throws CannotRun */
export function compileExpression(node: Expression, scope: Scope): Evaluate {
  const compile = (part: Expression) => compileExpression(part, scope);
  switch (node.type) {
    case "NilLiteral":
    case "BooleanLiteral":
    case "NumericLiteral":
    case "StringLiteral":
      return () => node.value ?? undefined;
    case "Identifier": {
      const slot = slotOf(node, scope);
      return ({ slots }) => slots[slot];
    }
    case "MemberExpression":
    case "IndexExpression": {
      const [table, key] = compileField(node, scope);
      return (frame) => asTable(table(frame)).get(key(frame));
    }
    case "LogicalExpression": {
      const [left, right] = [compile(node.left), compile(node.right)];
      return (frame) => {
        const value = left(frame);
        return isTrue(value) === (node.operator === "or") ? value : right(frame);
      };
    }
    case "BinaryExpression": {
      const apply = OPERATORS[node.operator] ?? unsupported(node, scope);
      const [left, right] = [compile(node.left), compile(node.right)];
      return (frame) => apply(left(frame), right(frame));
    }
    case "UnaryExpression": {
      const apply = OPERATORS[`${node.operator} x`] ?? unsupported(node, scope);
      const argument = compile(node.argument);
      return (frame) => apply(argument(frame), undefined);
    }
    case "CallExpression": {
      const call = compileCall(node, scope);
      return (frame) => call(frame)[0];
    }
    case "TableConstructorExpression":
      return compileTable(node, scope);
    case "FunctionDeclaration":
    case "StringCallExpression":
    case "TableCallExpression":
    case "VarargLiteral":
      return unsupported(node, scope);
  }
}

/** A list of expressions. A call at its end adds all its results, as in `redis.call('DEL', unpack(KEYS))`. */
export function compileList(nodes: readonly Expression[], scope: Scope): Evaluate<LuaValue[]> {
  const parts = nodes.map((node, at): Evaluate<LuaValue[]> => {
    if (node.type === "CallExpression" && at === nodes.length - 1 && !isEnclosed(node, scope))
      return compileCall(node, scope);
    const evaluate = compileExpression(node, scope);
    return (frame) => [evaluate(frame)];
  });
  return (frame) => parts.flatMap((part) => part(frame));
}

/** The table and the key of `t[k]` or `t.k`. */
export function compileField(
  node: MemberExpression | IndexExpression,
  scope: Scope,
): [table: Evaluate, key: Evaluate] {
  if (node.base.type === "Identifier" && !scope.names.includes(node.base.name))
    unsupported(node, scope);
  return [
    compileExpression(node.base, scope),
    node.type === "IndexExpression"
      ? compileExpression(node.index, scope)
      : () => node.identifier.name,
  ];
}

/** Redis refuses a script that uses a global variable of its own. */
export function slotOf(node: Identifier, scope: Scope): number {
  const slot = scope.names.lastIndexOf(node.name);
  return slot === -1 ? unsupported(node, scope) : slot;
}

/** The name of the global function that is called, such as `math.min`. Empty if a variable hides it. */
export function calleeOf({ base }: CallExpression, scope: Scope): string {
  const name = codeOf(base, scope);
  return scope.names.includes(name.replace(/\..*/, "")) ? "" : name;
}

function compileCall(node: CallExpression, scope: Scope): Evaluate<LuaValue[]> {
  const name = calleeOf(node, scope);
  const apply = FUNCTIONS.get(name) ?? unsupported(node.base, scope);
  const [first] = node.arguments;
  const isCommand = /^redis\.p?call$/.test(name) && first?.type === "StringLiteral";
  if (isCommand && !(first.value.toUpperCase() in DATA_COMMANDS)) unsupported(node, scope);
  const list = compileList(node.arguments, scope);
  return (frame) => {
    const args = list(frame);
    spend(frame, args.length);
    return apply(args, frame.keyspace);
  };
}

/** Whether a call has parentheses of its own, which keep only its first result. The parser's tree omits them. */
function isEnclosed({ range }: CallExpression, { source }: Scope): boolean {
  return /([(,={]|\breturn)\s*\(\s*$/.test(source.slice(0, range[0]));
}

/** A table that has either items or named fields. */
function compileTable(node: TableConstructorExpression, scope: Scope): Evaluate {
  const items = node.fields.flatMap((field) => (field.type === "TableValue" ? field.value : []));
  if (items.length === node.fields.length) {
    const list = compileList(items, scope);
    return (frame) => tableOf(list(frame));
  }
  const fields = node.fields.map((field): [Evaluate, Evaluate] => {
    if (field.type === "TableValue") return unsupported(node, scope);
    const key =
      field.type === "TableKey" ? compileExpression(field.key, scope) : () => field.key.name;
    return [key, compileExpression(field.value, scope)];
  });
  return (frame) => {
    const table = tableOf([]);
    for (const [key, value] of fields) setField(table, key(frame), value(frame));
    return table;
  };
}
