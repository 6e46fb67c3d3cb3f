import type { FormulaNode } from "./parse-formula.ts";

const PRECEDENCE = { "+": 1, "-": 1, "*": 2, "/": 2, "^": 3 } as const;
const SYMBOLS = { "+": "+", "-": "-", "*": "×", "/": "/", "^": "^" } as const;

/** Formats a formula with its names substituted, using only the parentheses that it needs. */
export function printFormula(node: FormulaNode, substitute: (name: string) => string): string {
  switch (node.type) {
    case "number":
      return node.text;
    case "name":
      return substitute(node.name);
    case "call":
      return `${node.name}(${node.args.map((arg) => printFormula(arg, substitute)).join(", ")})`;
    case "binary": {
      const { operator, left, right } = node;
      const side = (child: FormulaNode, opposesAssociativity: boolean): string => {
        const text = printFormula(child, substitute);
        // Parenthesize a value such as `100 M/month`, or `2 M / 100 M/month` would read as two divisions.
        const isFraction = child.type === "name" && text.includes("/") && opposesAssociativity;
        return isFraction || needsParentheses(child, operator, opposesAssociativity)
          ? `(${text})`
          : text;
      };
      const isPower = operator === "^";
      return `${side(left, isPower)} ${SYMBOLS[operator]} ${side(right, !isPower)}`;
    }
  }
}

function needsParentheses(
  child: FormulaNode,
  parent: keyof typeof PRECEDENCE,
  opposesAssociativity: boolean,
): boolean {
  if (child.type !== "binary") return false;
  const difference = PRECEDENCE[child.operator] - PRECEDENCE[parent];
  return difference < 0 || (difference === 0 && opposesAssociativity);
}
