import type { Plugin } from "rolldown";
import { parseSync, Visitor } from "rolldown/utils";

/** Removes the `examples` of the design rules' messages. Only tests and the generated reference read them. */
export const dropExamples: Plugin = {
  name: "drop-examples",
  transform: { filter: { id: /\.ts$/, code: "defineMessage(" }, handler: withoutExamples },
};

export function withoutExamples(code: string, file: string): string {
  let result = code;
  const visitor = new Visitor({
    CallExpression({ callee, arguments: [message] }) {
      if (callee.type !== "Identifier" || callee.name !== "defineMessage") return;
      for (const { start, end } of message?.type === "ObjectExpression" ? message.properties : []) {
        if (!code.startsWith("examples:", start)) continue;
        const afterComma = code[end] === "," ? end + 1 : end;
        // Spaces keep the offsets of the later messages valid.
        const blank = code.slice(start, afterComma).replace(/[^\n]/g, " ");
        result = result.slice(0, start) + blank + result.slice(afterComma);
      }
    },
  });
  visitor.visit(parseSync(file, code).program);
  return result;
}
