import type {
  AssignmentStatement,
  ForGenericStatement,
  ForNumericStatement,
  Identifier,
  IfStatement,
  Statement,
} from "luaparse";
import { blame } from "../check.ts";
import {
  calleeOf,
  compileExpression,
  compileField,
  compileList,
  slotOf,
} from "./compile-expression.ts";
import { codeOf, spend, unsupported, type Frame, type Scope } from "./frame.ts";
import { asNumber, asTable, isTrue, sequenceOf, setField, type LuaValue } from "./lua-value.ts";

/** How a block is left early. */
type Exit = "break" | { readonly returned: LuaValue };

type Execute = (frame: Frame) => Exit | void;

/**
 * Compiles statements to a function. `variables` are those of a loop, which get the `values` of each turn.
 * @throws CannotRun
 */
export function compileBlock(
  body: readonly Statement[],
  outer: Scope,
  variables: readonly Identifier[] = [],
): (frame: Frame, values?: readonly LuaValue[]) => Exit | undefined {
  const scope = { ...outer, names: [...outer.names] };
  const assign = declare(variables, scope);
  const statements = body.map((node) => [codeOf(node, scope), compile(node, scope)] as const);
  return (frame, values = []) => {
    spend(frame, 1 + statements.length);
    assign(frame, values);
    for (const [code, execute] of statements) {
      const exit = blame(code, () => execute(frame));
      if (exit !== undefined) return exit;
    }
    return undefined;
  };
}

/** Adds variables to a scope, and returns the function that sets them. */
function declare(
  variables: readonly Identifier[],
  { names }: Scope,
): (frame: Frame, values: readonly LuaValue[]) => void {
  const slots = variables.map(({ name }) => names.push(name) - 1);
  return (frame, values) => {
    for (const [at, slot] of slots.entries()) frame.slots[slot] = values[at];
  };
}

function compile(node: Statement, scope: Scope): Execute {
  switch (node.type) {
    case "LocalStatement": {
      const values = compileList(node.init, scope);
      const assign = declare(node.variables, scope);
      return (frame) => assign(frame, values(frame));
    }
    case "AssignmentStatement":
      return compileAssignment(node, scope);
    case "CallStatement": {
      const call = compileExpression(node.expression, scope);
      return (frame) => void call(frame);
    }
    case "ReturnStatement": {
      const values = compileList(node.arguments, scope);
      return (frame) => ({ returned: values(frame)[0] });
    }
    case "BreakStatement":
      return () => "break";
    case "DoStatement":
      return compileBlock(node.body, scope);
    case "IfStatement":
      return compileIf(node, scope);
    case "WhileStatement": {
      const condition = compileExpression(node.condition, scope);
      return loop(compileBlock(node.body, scope), function* (frame) {
        while (isTrue(condition(frame))) yield [];
      });
    }
    case "ForNumericStatement":
      return compileCount(node, scope);
    case "ForGenericStatement":
      return compileEach(node, scope);
    case "FunctionDeclaration":
    case "GotoStatement":
    case "LabelStatement":
    case "RepeatStatement":
      return unsupported(node, scope);
  }
}

function compileAssignment(node: AssignmentStatement, scope: Scope): Execute {
  const targets = node.variables.map((target): ((frame: Frame) => (value: LuaValue) => void) => {
    if (target.type === "Identifier") {
      const slot = slotOf(target, scope);
      return (frame) => (value) => (frame.slots[slot] = value);
    }
    const [table, key] = compileField(target, scope);
    return (frame) => setField.bind(undefined, asTable(table(frame)), key(frame));
  });
  const list = compileList(node.init, scope);
  return (frame) => {
    const setters = targets.map((target) => target(frame));
    const values = list(frame);
    for (const [at, set] of setters.entries()) set(values[at]);
  };
}

function compileIf({ clauses }: IfStatement, scope: Scope): Execute {
  const branches = clauses.map((clause) => ({
    test: clause.type === "ElseClause" ? () => true : compileExpression(clause.condition, scope),
    run: compileBlock(clause.body, scope),
  }));
  return (frame) => branches.find(({ test }) => isTrue(test(frame)))?.run(frame);
}

function compileCount(node: ForNumericStatement, scope: Scope): Execute {
  const bounds = [node.start, node.end, node.step ?? []]
    .flat()
    .map((bound) => compileExpression(bound, scope));
  return loop(compileBlock(node.body, scope, [node.variable]), function* (frame) {
    const [start = 0, end = 0, step = 1] = bounds.map((bound) => asNumber(bound(frame)));
    for (let at = start; step > 0 ? at <= end : at >= end; at += step) yield [at];
  });
}

/** `for … in ipairs(t)`, or `pairs(t)` of a list. The order of other keys is not defined. */
function compileEach(node: ForGenericStatement, scope: Scope): Execute {
  const [call, ...others] = node.iterators;
  if (call?.type !== "CallExpression" || others.length > 0) return unsupported(node, scope);
  const name = calleeOf(call, scope);
  if (name !== "ipairs" && name !== "pairs") return unsupported(call, scope);
  const args = compileList(call.arguments, scope);
  return loop(compileBlock(node.body, scope, node.variables), function* (frame) {
    const table = asTable(args(frame)[0]);
    const last = name === "pairs" ? sequenceOf(table).length : Infinity;
    for (let at = 1; at <= last && table.has(at); at++) yield [at, table.get(at)];
  });
}

function loop(
  body: ReturnType<typeof compileBlock>,
  turns: (frame: Frame) => Iterable<LuaValue[]>,
): Execute {
  return (frame) => {
    for (const values of turns(frame)) {
      const exit = body(frame, values);
      if (exit !== undefined) return exit === "break" ? undefined : exit;
    }
    return undefined;
  };
}
