import { describe, expect, it } from "vitest";
import type { Access } from "../../model/statement.ts";
import type { Product } from "./database.ts";
import { Connections, sql } from "./fixtures/connections.ts";
import { expression, plainTable } from "./fixtures/tables.ts";

function open(product: Product): Connections {
  const tables = [plainTable("seats", "id", "who", "n")];
  return new Connections({ product, tables }, { seats: [{ id: 1, who: "ana", n: 1 }] });
}

/** A step in plain words, with the meaning of this SQL. */
function inWords(text: string, fields: Partial<Access> = {}): Access {
  return { ...(sql(text) as Access), language: "words", ...fields };
}

const FOR_A_MINUTE = { expiry: { kind: "after", seconds: expression("60") } } as const;

describe("Cassandra", () => {
  it("writes the named columns whether or not the row exists", () => {
    const seats = open("cassandra");
    seats.play(`
      a: INSERT INTO seats (id, who) VALUES (1, 'ben')
      a: UPDATE seats SET who = 'cy' WHERE id = 2
      a: UPDATE seats SET n = n + 1 WHERE id = 3`);
    expect(seats.rows("seats")).toBe("(1,ben,1) (2,cy,null) (3,null,1)");
  });

  it("applies a write with IF only if that holds", () => {
    const script = `
      a: INSERT INTO seats (id, who) VALUES (1, 'ben') IF NOT EXISTS => 0
      a: UPDATE seats SET who = 'ben' WHERE id = 1 IF who = null => 0
      a: UPDATE seats SET who = 'ben' WHERE id = 2 IF EXISTS => 0
      a: UPDATE seats SET who = 'ben' WHERE id = 2 IF n = 1 => 0
      a: UPDATE seats SET who = 'ben' WHERE id = 2 IF who = null => 1
      a: DELETE FROM seats WHERE id = 1 IF who = 'ana' => 1
      a: SELECT * FROM seats => (2,ben,null)`;
    expect(open("cassandra").play(script)).toBe(script);
  });

  it("expires the columns that a write with a TTL names", () => {
    const seats = open("cassandra");
    seats.play(`
      a: UPDATE seats USING TTL 60 SET who = 'ben' WHERE id = 1
      a: UPDATE seats USING TTL 60 SET who = 'ben' WHERE id = 2
      a: INSERT INTO seats (id, who) VALUES (3, 'cy') USING TTL 60
      a: INSERT INTO seats (id, who) VALUES (4, 'di') USING TTL 60
      a: UPDATE seats SET n = 4 WHERE id = 4`);
    seats.nowSeconds += 59;
    expect(seats.rows("seats")).toBe("(1,ben,1) (2,ben,null) (3,cy,null) (4,di,4)");
    seats.nowSeconds += 1;
    expect(seats.rows("seats")).toBe("(1,null,1) (4,null,4)");
  });
});

describe("a store without transactions", () => {
  it.each([
    ["cassandra", "(1,ben,1)"],
    ["dynamodb", "(1,ben,null)"],
    ["single-row", "(1,ana,1)"],
  ] as const)("%s has %s after an insert of a key that exists", (product, rows) => {
    const seats = open(product);
    seats.send("a", inWords("INSERT INTO seats (id, who) VALUES (1, 'ben')"));
    expect(seats.rows("seats")).toBe(rows);
  });

  it.each(["cassandra", "dynamodb", "single-row"] as const)("%s has conditional writes", (it) => {
    const seats = open(it);
    const counts = [
      "INSERT INTO seats (id) VALUES (1), (2) ON CONFLICT DO NOTHING",
      "UPDATE seats SET who = 'ben' WHERE id = 1 AND who IS NULL",
      "UPDATE seats SET who = 'ben' WHERE id = 3",
      "UPDATE seats SET n = 0 WHERE who != 'ben'",
    ].map((text) => seats.send("a", inWords(text)));
    expect(counts).toEqual(["1", "0", "0", "2"]);
  });

  it.each([
    ["cassandra", "(1,ana,1) (2,null,2)"],
    ["dynamodb", "(1,ana,1) (2,ben,2)"],
    ["single-row", "(1,ana,1)"],
  ] as const)("%s has %s when the TTL of an updated row is over", (product, rows) => {
    const seats = open(product);
    seats.send("a", inWords("INSERT INTO seats (id, who) VALUES (2, 'ben')", FOR_A_MINUTE));
    seats.send("a", inWords("UPDATE seats SET n = 2 WHERE id = 2"));
    seats.nowSeconds += 60;
    expect(seats.send("a", "SELECT * FROM seats")).toBe(rows);
  });
});
