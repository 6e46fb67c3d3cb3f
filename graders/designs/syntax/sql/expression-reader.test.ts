import fc from "fast-check";
import { expect, test } from "vitest";
import type { Access, Expr, Operator } from "../../model/statement.ts";
import { parseSql } from "./parse-sql.ts";
import { printExpr } from "./print-expr.ts";

const read = (text: string) =>
  (parseSql(`SELECT 1 FROM t WHERE ${text}`) as Access | undefined)?.condition?.expr;
const op = (name: Operator, ...args: Expr[]): Expr => ({ kind: "op", op: name, args });
const column = (name: string): Expr => ({ kind: "column", name });
const constant = (value: string | number | boolean | null): Expr => ({ kind: "const", value });
const unknown = (text: string): Expr => ({ kind: "unknown", text });
const [a, b, c] = [column("a"), column("b"), column("c")];

test.each<[string, Expr]>([
  ["a OR b AND c", op("or", a, op("and", b, c))],
  ["a AND b OR c", op("or", op("and", a, b), c)],
  ["(a AND b) AND c", op("and", a, b, c)],
  ["NOT a = b AND c", op("and", op("not", op("=", a, b)), c)],
  ["a - b - c", op("-", op("-", a, b), c)],
  ["a + b * c", op("+", a, op("*", b, c))],
  ["a + b % c", op("+", a, op("%", b, c))],
  ["a || b + c", op("||", a, op("+", b, c))],
  ["a = b IS NULL", op("is null", op("=", a, b))],
  ["a BETWEEN 1 AND b AND c", op("and", op("between", a, constant(1), b), c)],
  ["a<b AND c>a", op("and", op("<", a, b), op(">", c, a))],
  ["a - -1", op("-", a, constant(-1))],
  ["a = b -- AND c", op("=", a, b)],
  ["a /* OR b */ AND c # OR b", op("and", a, c)],
  ["a = 'it''s -- fine'", op("=", a, constant("it's -- fine"))],
  ["a IS DISTINCT FROM 'sold'", op("is distinct from", a, constant("sold"))],
  ['a = "b"', op("=", a, constant("b"))],
  ['"a" < "b"', op("<", a, b)],
  ['a = "b" + 1', op("=", a, op("+", b, constant(1)))],
  ["(a, b) < (c, 1)", op("<", op("row", a, b), op("row", c, constant(1)))],
  ["a IN (1, the others)", op("in", a, constant(1), unknown("the others"))],
  ["a AND ...", op("and", a, unknown("..."))],
  ["a->>'k' = b OR c", op("or", op("=", unknown("a->>'k'"), b), c)],
])("%s", (text, tree) => {
  expect(read(text)).toEqual(tree);
});

test.each([
  ["?", ""],
  ["%s", ""],
  ["$12", "12"],
  ...[":id", "@id", "$id", "%(id)s", "{id}", "${id}", "#{id}", "<id>", "'${id}'"].map((text) => [
    text,
    "id",
  ]),
  ["<the seat>", "the seat"],
])("%s is a parameter", (text, name) => {
  expect(read(`a = ${text}`)).toEqual(op("=", a, { kind: "param", name }));
});

test.each([
  ["NOW() + INTERVAL 10 MINUTE", "now() + interval '10 minutes'"],
  ["CURRENT_TIMESTAMP + INTERVAL '600' SECOND", "now() + interval '10 minutes'"],
  ["now() + '00:10:00'::interval", "now() + interval '10 minutes'"],
  ["now() + 10min", "now() + interval '10 minutes'"],
  ["TIMESTAMPADD(MINUTE, 10, NOW())", "now() + interval '10 minutes'"],
  ["interval '1 hour 30 min'", "interval '90 minutes'"],
  ["INTERVAL -1 DAY", "interval '-1 days'"],
  ["DATE_SUB(NOW(), INTERVAL :n HOUR)", "now() - :n * interval '1 hour'"],
  ["DATE_ADD(a, INTERVAL b SECOND)", "a + b * interval '1 second'"],
  ["now() - :ttl seconds", "now() - :ttl * interval '1 second'"],
  ["a IN [1, 10k, 0xFF, N'x']", "a IN (1, 10000, 255, 'x')"],
  ['IF(a, "x", b)', "if(a, 'x', b)"],
  ["interval > 5", "`interval` > 5"],
  ["a = ANY($1::uuid[])", "a IN (CAST($1 AS uuid[]))"],
  ["a <> ALL(ARRAY[1, 2])", "a NOT IN (1, 2)"],
  ["a IN :ids", "a IN (:ids)"],
  ["a <=> b", "a IS NOT DISTINCT FROM b"],
  ["a IS NOT TRUE", "a IS DISTINCT FROM TRUE"],
  ["a not like 'x%'", "a NOT LIKE 'x%'"],
  ["CASE a WHEN 1 THEN b END", "CASE WHEN a = 1 THEN b ELSE NULL END"],
  ["COALESCE(a, 0) + COUNT (*)", "coalesce(a, 0) + count(*)"],
  [
    "a = ANY(SELECT id FROM j LIMIT 1 FOR UPDATE SKIP LOCKED)",
    "a IN (SELECT id FROM j LIMIT 1 FOR UPDATE SKIP LOCKED)",
  ],
  [
    "not exists (select 1 from b x left join c on x.id = c.id)",
    "NOT EXISTS (SELECT 1 FROM b AS x LEFT JOIN c ON x.id = c.id)",
  ],
  ["a = 1 || b = 2 && c = 3", "a = 1 OR (b = 2 AND c = 3)"],
])("%s means %s", (text, printed) => {
  expect(printExpr(read(text) ?? unknown("unread"))).toBe(printed);
  expect(read(printed)).toMatchObject({ kind: read(text)?.kind });
});

test.each([
  "tags @> $1",
  "tags ? 'new'",
  "a > ALL($1)",
  "a = ANY(tags)",
  "a XOR b",
  "a LIKE b ESCAPE '!'",
  "rank() OVER (ORDER BY a)",
  "interval 'soon'",
  "a AT TIME ZONE 'utc'",
  "9007199254740993",
  "2024-01-31",
  "current_user",
  "MATCH (a) AGAINST ('x')",
])("%s is an unknown", (text) => {
  expect(read(`c AND (${text})`)).toEqual(op("and", c, unknown(text)));
});

test("a printed expression is read as the same tree", () => {
  const name = fc.constantFrom("a", "Seat Id", "select", "interval", "end", "in", "s", "é`");
  const leaf = fc.oneof(
    fc
      .oneof(
        fc.string(),
        fc.constantFrom("{id}", "\\'s", "\\", 0.5, 1e-7),
        fc.integer(),
        fc.boolean(),
        fc.constant(null),
      )
      .map(constant),
    name.map(column),
    fc.tuple(name, name).map(([table, name]): Expr => ({ kind: "column", name, table })),
    fc.constantFrom("", "1", "id", "the seat").map((name): Expr => ({ kind: "param", name })),
    fc
      .constantFrom(0, 0.25, 1, -60, 5400, 86_400)
      .map((seconds): Expr => ({ kind: "interval", seconds })),
    fc.constantFrom<Expr>({ kind: "now" }, unknown("a @> b"), unknown("...")),
  );
  const operators = (names: Operator[], count: number, inner: fc.Arbitrary<Expr>) =>
    fc
      .tuple(fc.constantFrom(...names), fc.array(inner, { minLength: count, maxLength: count }))
      .filter(
        ([name, args]) =>
          !/^(?:and|or)$/.test(name) || args.every((arg) => arg.kind !== "op" || arg.op !== name),
      )
      .map(([name, args]) => op(name, ...args));
  const tree = (depth: number): fc.Arbitrary<Expr> => {
    if (depth === 0) return leaf;
    const inner = tree(depth - 1);
    return fc.oneof(
      leaf,
      operators(["not", "is null", "row"], 1, inner),
      operators(
        ["and", "or", "=", "!=", "<", ">=", "is distinct from", "in", "like", "ilike"],
        2,
        inner,
      ),
      operators(["+", "-", "*", "/", "%", "||"], 2, inner),
      operators(["and", "or", "between", "case", "in", "row"], 3, inner),
      inner.map((value): Expr => ({ kind: "cast", type: "numeric(10, 2)", value })),
      inner.map((value): Expr => ({ kind: "call", name: "abs", args: [value] })),
    );
  };
  fc.assert(
    fc.property(tree(3), (expr) => {
      expect(read(printExpr(expr)), printExpr(expr)).toEqual(expr);
    }),
    { seed: 152, numRuns: 1000 },
  );
});

// In quadratic time, each of these would take minutes.
test.each(["(", "NOT ", "- ", "f(", "[", "(SELECT ", "CASE ", "'", "/*", "<a", "a AND "])(
  "%j over and over is not SQL",
  (piece) => {
    expect(read(`a = ${piece.repeat(20_001)}`)).toBeUndefined();
  },
);

test("what is too deep for a tree is an unknown, and a long list is not", () => {
  const sum = `a${" + a".repeat(20_000)}`;
  expect(read(sum)).toEqual(unknown(sum));
  expect(read(`${"(".repeat(20_000)}a${")".repeat(20_000)}`)?.kind).toBe("unknown");
  expect(read(`a${" OR a".repeat(20_000)}`)).toHaveProperty("args.length", 20_001);
});
