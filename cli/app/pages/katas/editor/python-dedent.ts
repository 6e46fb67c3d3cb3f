import { type IndentContext, indentService, syntaxTree } from "@codemirror/language";
import type { Extension } from "@codemirror/state";

const ENDS_BLOCK = /^(Return|Raise|Pass|Break|Continue)Statement$/;

/** Enter leaves a block after a statement that ends it, and stays outside on further blank lines. */
export const pythonDedent: Extension = indentService.of((context, pos) => {
  const line = context.state.doc.lineAt(pos);
  const isEnterAtEnd =
    context.simulatedBreak === pos && context.state.sliceDoc(pos, line.to).trim() === "";
  if (!isEnterAtEnd) return undefined;
  if (/^\s+$/.test(line.text)) return context.countColumn(line.text);
  return indentAfter(context, line.from + line.text.search(/\S|$/), pos);
});

/** Undefined unless a statement that ends its block is complete on this line. */
function indentAfter(context: IndentContext, from: number, to: number): number | undefined {
  const cursor = syntaxTree(context.state).cursorAt(from, 1);
  while (!ENDS_BLOCK.test(cursor.name)) if (!cursor.parent()) return undefined;
  const statement = cursor.node;
  let isComplete = statement.to <= to && context.state.sliceDoc(to - 1, to) !== "\\";
  cursor.iterate(({ type }) => {
    if (type.isError) isComplete = false;
  });
  return isComplete
    ? Math.max(0, context.lineIndent(statement.from, -1) - context.unit)
    : undefined;
}
