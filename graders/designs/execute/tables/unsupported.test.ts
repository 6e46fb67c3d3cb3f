import { describe, expect, it } from "vitest";
import { unsupportedIn, type Product } from "./database.ts";
import { Connections, sql } from "./fixtures/connections.ts";
import { holdsTable, STOCK } from "./fixtures/tables.ts";

const tables = [STOCK, holdsTable(true)];

const CASES: readonly (readonly [Product, string, ...string[]])[] = [
  ["postgresql", "UPDATE stock SET n = DEFAULT, who = uuid() WHERE id IN (:ids) AND n < abs(?)"],
  ["postgresql", "WITH x AS (SELECT count(*) FROM holds) INSERT INTO stock SELECT * FROM x"],
  [
    "postgresql",
    "SELECT md5(who) FROM stock WHERE EXISTS (SELECT f(1) FROM gone)",
    "md5()",
    "gone",
    "f()",
  ],
  ["postgresql", "UPDATE stock SET color = ... WHERE who @> 'a'", "who @> 'a'", "...", "color"],
  ["postgresql", "SELECT * FROM stock RIGHT JOIN holds ON true", "RIGHT JOIN"],
  ["postgresql", "SELECT count(*) FROM stock FOR UPDATE", "count() … FOR UPDATE"],
  ["postgresql", "LOCK TABLE stock", "LOCK TABLE"],
  ["postgresql", "SAVEPOINT a", "SAVEPOINT"],
  ["postgresql", "SET lock_timeout = '1s'", "SET lock_timeout = '1s'"],
  ["postgresql", "INSERT INTO stock (id) VALUES (1) USING TTL 60", "TTL"],
  [
    "postgresql",
    "INSERT INTO holds (id) VALUES (1) ON CONFLICT (seat) DO NOTHING",
    "ON CONFLICT (seat)",
  ],
  ["mysql", "SELECT count(*) FROM stock FOR UPDATE"],
  ["mysql", "DELETE FROM stock WHERE id IN (SELECT id FROM stock)", "(SELECT … FROM stock)"],
  ["mysql", "SELECT * FROM stock JOIN holds ON seat = 1 FOR UPDATE", "JOIN"],
  ["other-sql", "BEGIN"],
  ["other-sql", "BEGIN ISOLATION LEVEL SERIALIZABLE", "SERIALIZABLE"],
  ["other-sql", "SELECT * FROM stock FOR SHARE", "FOR SHARE"],
  ["cassandra", "UPDATE stock SET n = 0 WHERE id = ? IF n = 1"],
  ["cassandra", "UPDATE stock SET n = 0 WHERE id = 1 AND n = 1", "WHERE id = 1 AND n = 1"],
  ["cassandra", "BEGIN BATCH", "BEGIN BATCH"],
  ["dynamodb", "UPDATE stock SET n = 0 WHERE id = 1 AND n = 1"],
  ["dynamodb", "DELETE FROM stock WHERE n = 1", "WHERE n = 1"],
  ["dynamodb", "INSERT INTO holds (id) VALUES (1)", "UNIQUE (seat)"],
  ["single-row", "BEGIN", "BEGIN"],
  ["single-row", "SELECT (SELECT 1) FROM stock FOR UPDATE", "FOR UPDATE", "(SELECT …)"],
];

describe("unsupportedIn", () => {
  for (const [product, text, ...parts] of CASES)
    it(`${product}: ${text}`, () => {
      expect(unsupportedIn({ product, tables }, sql(text))).toEqual(parts);
    });

  it("keeps such a statement from running, even on no rows", () => {
    const connections = new Connections({ product: "postgresql", tables });
    expect(() => connections.send("a", "SELECT md5(who) FROM stock")).toThrow("md5()");
  });
});
