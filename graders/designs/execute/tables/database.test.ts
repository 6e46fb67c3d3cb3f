import { describe, expect, it } from "vitest";
import { START_SECONDS } from "../values/value.ts";
import { disconnect, type Product } from "./database.ts";
import { Connections } from "./fixtures/connections.ts";
import { MYSQL_SCRIPTS } from "./fixtures/mysql-scripts.ts";
import { POSTGRESQL_SCRIPTS } from "./fixtures/postgresql-scripts.ts";
import { expression, holdsTable, plainTable, STOCK } from "./fixtures/tables.ts";

function open(product: Product = "postgresql"): Connections {
  const tables = [STOCK, holdsTable(product === "postgresql")];
  return new Connections({ product, tables }, { stock: [{ id: 1 }, { id: 2, n: 5 }] });
}

function stateAfter(script: string, product?: Product): string {
  const connections = open(product);
  connections.play(script);
  return JSON.stringify(connections.database);
}

describe("PostgreSQL", () => {
  it.each(Object.entries(POSTGRESQL_SCRIPTS))("%s", (_, script) => {
    expect(open().play(script)).toBe(script);
  });

  it("refuses an upsert of one row twice, as a server does", () => {
    const text = "INSERT INTO stock (id) VALUES (1), (1) ON CONFLICT (id) DO UPDATE SET n = 2";
    expect(() => open().send("a", text)).toThrow("one row twice");
  });
});

describe("MySQL", () => {
  it.each(Object.entries(MYSQL_SCRIPTS))("%s", (_, script) => {
    expect(open("mysql").play(script)).toBe(script);
  });

  it("commits an open transaction at BEGIN", () => {
    const script = `
      a: BEGIN
      a: UPDATE stock SET n = 0 WHERE id = 1
      a: BEGIN
      a: ROLLBACK
      b: SELECT n FROM stock WHERE id = 1 => (0)`;
    expect(open("mysql").play(script)).toBe(script);
  });

  it("does not guess which gaps a range has locked", () => {
    const connections = open("mysql");
    const range = "UPDATE stock SET n = 0 WHERE id > 1";
    expect([range, "BEGIN", range].map((it) => connections.send("a", it))).toEqual(["1", "0", "1"]);
    expect(connections.send("b", "DELETE FROM stock WHERE id = 2")).toBe("waits");
    expect(() => connections.send("c", "INSERT INTO stock (id) VALUES (0)")).toThrow("next-key");
  });
});

describe("another SQL database", () => {
  it("runs a read only outside a transaction", () => {
    const connections = open("other-sql");
    const script = `
      a: SELECT n FROM stock WHERE id = 2 => (5)
      a: BEGIN
      a: UPDATE stock SET n = 0 WHERE n = 1 => 1`;
    expect(connections.play(script)).toBe(script);
    expect(() => connections.send("a", "SELECT n FROM stock")).toThrow("BEGIN … SELECT");
  });
});

describe("execute", () => {
  it.each([
    ["postgresql", 0],
    ["mysql", 60],
  ] as const)("in %s, now() is %i s after a BEGIN a minute ago", (product, seconds) => {
    const connections = open(product);
    connections.send("a", "BEGIN");
    connections.nowSeconds += 60;
    expect(connections.send("a", "SELECT now()")).toBe(`(${START_SECONDS + seconds})`);
  });

  it.each(["postgresql", "mysql"] as const)("%s reports the version that it waited for", (it) => {
    const connections = open(it);
    const claim = "UPDATE stock SET who = 'ben' WHERE id = 1 AND who IS NULL";
    connections.play(`a: BEGIN\na: UPDATE stock SET who = 'ana' WHERE id = 1`);
    expect(connections.outcomeOf("b", claim)).toEqual({ kind: "waits", forSession: "a" });
    connections.send("a", "COMMIT");
    expect(connections.outcomeOf("b", claim)).toMatchObject({
      count: 0,
      examined: expect.arrayContaining([{ id: 1, n: 1, who: "ana" }]),
    });
  });

  it("names each result by its alias, its column or its function", () => {
    expect(
      open().outcomeOf("a", "SELECT count(*), max(n) AS most, count(who) FROM stock"),
    ).toMatchObject({
      rows: [{ count: 2, most: 5, "count 3": 0 }],
    });
  });

  it.each(["postgresql", "mysql"] as const)("%s releases a shared lock at COMMIT", (product) => {
    const script = `
      a: BEGIN
      a: SELECT n FROM stock WHERE id = 1 FOR SHARE => (1)
      b: SELECT n FROM stock WHERE id = 1 FOR UPDATE NOWAIT => locked
      a: COMMIT
      b: SELECT n FROM stock WHERE id = 1 FOR UPDATE NOWAIT => (1)`;
    expect(open(product).play(script)).toBe(script);
  });

  it("finds that the sum and the average of no rows are NULL", () => {
    const query = "SELECT count(*), sum(n), avg(n) FROM stock WHERE id = 9";
    expect(open().send("a", query)).toBe("(0,null,null)");
  });

  it("rejects a row whose CHECK is false, and accepts one whose CHECK is unknown", () => {
    const table = { ...plainTable("rooms", "id", "n"), checks: [expression("n >= 0")] };
    const script = `
      a: INSERT INTO rooms VALUES (1, -1) => check
      a: INSERT INTO rooms VALUES (1, NULL) => 1`;
    expect(new Connections({ product: "postgresql", tables: [table] }).play(script)).toBe(script);
  });

  it("never generates a value twice", () => {
    const script = `
      a: INSERT INTO stock (who) VALUES (gen_random_uuid()) RETURNING id, who => (3,uuid-1)
      a: DELETE FROM stock WHERE id = 3
      a: INSERT INTO stock (who) VALUES (uuid()) RETURNING id, who => (4,uuid-2)`;
    expect(open().play(script)).toBe(script);
  });

  it("replaces a row by its primary key", () => {
    const script = `
      a: UPSERT INTO stock (id, who) VALUES (2, 'ana') => 1
      a: SELECT * FROM stock WHERE id = 2 => (2,1,ana)`;
    expect(open().play(script)).toBe(script);
  });
});

describe.each(["postgresql", "mysql"] as const)("a state of %s", (product) => {
  it("is the same after any order of independent statements", () => {
    const a =
      "a: BEGIN\na: SELECT * FROM stock WHERE id = 1 FOR SHARE\na: INSERT INTO stock (id) VALUES (4)";
    const b =
      "b: BEGIN\nb: SELECT * FROM stock WHERE id = 1 FOR SHARE\nb: INSERT INTO stock (id) VALUES (3)";
    expect(stateAfter(`${a}\n${b}`, product)).toBe(stateAfter(`${b}\n${a}`, product));
  });

  it("keeps nothing of finished transactions", () => {
    const script = `
      a: BEGIN ISOLATION LEVEL SERIALIZABLE
      b: BEGIN ISOLATION LEVEL SERIALIZABLE
      a: SELECT * FROM holds
      b: DELETE FROM stock WHERE id = 1
      b: INSERT INTO stock (id) VALUES (1)
      b: COMMIT
      a: COMMIT`;
    expect(stateAfter(script, product)).toBe(stateAfter("", product));
  });

  it("does not change while a statement must still wait", () => {
    const insert = "b: INSERT INTO holds (seat, live) VALUES (8, 1), (7, 1)";
    const script = `a: BEGIN\na: INSERT INTO holds VALUES (1, 7, 1)\n${insert}`;
    expect(stateAfter(`${script}\n${insert}`, product)).toBe(stateAfter(script, product));
  });

  it("loses the writes and locks of a connection that ends", () => {
    const connections = open(product);
    connections.play("a: BEGIN\na: DELETE FROM stock WHERE id = 2\nb: UPDATE stock SET n = 9");
    expect(connections.rows("stock", "a")).toBe("(1,1,null)");
    expect(connections.rows("stock", "b")).toBe("(1,1,null) (2,5,null)");
    const { schema, database } = connections;
    const ended = ["a", "b"].reduce((it, session) => disconnect(schema, it, session), database);
    expect(JSON.stringify(ended)).toBe(stateAfter("", product));
  });
});
