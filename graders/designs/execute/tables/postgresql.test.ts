import { describe, expect, it } from "vitest";
import { Connections } from "./fixtures/connections.ts";
import { holdsTable, STOCK } from "./fixtures/tables.ts";

function open(): Connections {
  const stock = [
    { id: 1, n: 1 },
    { id: 2, n: 5 },
  ];
  return new Connections({ product: "postgresql", tables: [STOCK, holdsTable(true)] }, { stock });
}

/** The outcomes are from the chapter "Concurrency Control" of PostgreSQL's manual, and from its pages on each command. */
const SCRIPTS = {
  "evaluates a condition again after it has waited": `
    a: BEGIN
    a: UPDATE stock SET n = n - 1 WHERE id = 1 AND n > 0 => 1
    b: UPDATE stock SET n = n - 1 WHERE id = 1 AND n > 0 => waits
    a: COMMIT
    b: UPDATE stock SET n = n - 1 WHERE id = 1 AND n > 0 => 0`,
  "does not follow a row that is deleted and inserted again": `
    a: BEGIN
    a: DELETE FROM stock WHERE id = 1
    a: INSERT INTO stock (id) VALUES (1)
    b: UPDATE stock SET n = 9 WHERE id = 1 => waits
    a: COMMIT
    b: UPDATE stock SET n = 9 WHERE id = 1 => 0`,
  "waits for an uncommitted duplicate, and then aborts": `
    a: BEGIN
    b: BEGIN
    a: INSERT INTO holds (seat, live) VALUES (7, 1) RETURNING id => (1)
    b: INSERT INTO holds (seat, live) VALUES (7, 0) RETURNING id => (2)
    b: INSERT INTO holds (seat, live) VALUES (7, 1) => waits
    a: COMMIT
    b: INSERT INTO holds (seat, live) VALUES (7, 1) => duplicate
    b: SELECT 1 => aborted
    b: COMMIT
    b: SELECT * FROM holds => (1,7,1)`,
  "fails the statement that closes a cycle of waits": `
    a: BEGIN
    b: BEGIN
    a: SELECT n FROM stock WHERE id = 1 FOR UPDATE => (1)
    b: SELECT n FROM stock WHERE id = 2 FOR UPDATE => (5)
    a: DELETE FROM stock WHERE id = 2 => waits
    b: DELETE FROM stock WHERE id = 1 => deadlock
    a: DELETE FROM stock WHERE id = 2 => 1`,
};

describe("PostgreSQL", () => {
  it.each(Object.entries(SCRIPTS))("%s", (_, script) => {
    expect(open().play(script)).toBe(script);
  });
});
