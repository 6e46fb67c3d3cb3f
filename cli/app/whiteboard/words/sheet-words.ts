/** A sheet tells somebody with an editor and a terminal what to do. These are the same paragraphs for the page. */
const INSTRUCTIONS: readonly (readonly [RegExp, string])[] = [
  [/^Fill in (?=[^]*kata worksheet grade)[^]*?(?=A pass needs|$)/, ""],
  [/^Tick (one answer (?:each|to each question)), with `\[x\]`/, "Pick $1"],
  [/ A formula can use numbers, the IDs.*/, ""],
  // Sheets from earlier releases have these three shorter instructions.
  [
    /A formula alone \(numbers, IDs.*?\) earns half/,
    "Round freely. A calculation without its result earns half",
  ],
  [
    /^Tables with columns and keys: (`.*?`), or SQL\./,
    "Write one table on each line, like $1. `pk` marks the primary key, and `fk` a column that points to another table. SQL works too.",
  ],
  [/^One per line: /, "Write one operation on each line, like "],
  [/^(### )`\w+`: /, "$1"],
  [/^- `\w+`: (?=[A-Z])/gm, "- "],
];

/** What an empty field shows, by its slot. */
export const EXAMPLES: Readonly<Record<string, string>> = {
  dataModel:
    "For a shop, it would be:\ncustomers(id pk, name, email unique)\norders(id pk, customerId fk, total, createdAt, idempotencyKey unique)",
  api: "For a shop, it would be:\nPOST /orders {items, idempotencyKey} -> 201 {id}\nGET /orders?cursor&limit -> 200 {orders, nextCursor}\nDELETE /orders/{id} -> 204",
};

export function forThePage(markdown: string): string {
  return INSTRUCTIONS.reduce((text, [written, shown]) => text.replace(written, shown), markdown);
}
