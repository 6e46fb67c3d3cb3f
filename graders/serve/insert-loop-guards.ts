import { parseSync, Visitor, type ESTree } from "rolldown/utils";
import { LOOP_GUARD } from "./loop-guard.ts";

/** The same code, with a call of the loop guard in each loop. Line numbers stay as they are. */
export function insertLoopGuards(code: string, file: string): string {
  const insertions: [at: number, text: string][] = [];
  const guardLoop = ({ body }: { body: ESTree.Node }): void =>
    void insertions.push([body.start, `{${LOOP_GUARD}();`], [body.end, "}"]);
  // An async function can call itself forever, because its stack never overflows.
  const guardFunction = ({ async, body }: { async: boolean; body: ESTree.Node | null }): void => {
    if (async && body?.type === "BlockStatement")
      insertions.push([body.start + 1, `${LOOP_GUARD}();`]);
  };
  new Visitor({
    ForStatement: guardLoop,
    ForOfStatement: guardLoop,
    WhileStatement: guardLoop,
    DoWhileStatement: guardLoop,
    FunctionDeclaration: guardFunction,
    FunctionExpression: guardFunction,
    ArrowFunctionExpression: guardFunction,
  }).visit(parseSync(file, code).program);
  return insertions
    .toSorted(([a], [b]) => b - a)
    .reduce((result, [at, text]) => result.slice(0, at) + text + result.slice(at), code);
}
