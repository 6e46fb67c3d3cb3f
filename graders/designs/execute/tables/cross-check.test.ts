import { describe, expect, it } from "vitest";
import { findServers } from "../../../fixtures/real-servers.ts";
import { EXPRESSIONS } from "../values/fixtures/expressions.ts";
import { Connections } from "./fixtures/connections.ts";
import { evaluateOnPostgresql, recordOnPostgresql } from "./fixtures/real-postgresql.ts";
import { holdsTable, STOCK } from "./fixtures/tables.ts";

const url = findServers()?.postgres ?? "";
const SEEDS = Array.from({ length: 600 }, (_, at) => at + 1);

describe.skipIf(url === "")("a real PostgreSQL", () => {
  it("has the same results, waits and final rows in random transactions", async () => {
    const scripts = await recordOnPostgresql(url, SEEDS);
    for (const script of scripts) {
      const ours = new Connections({ product: "postgresql", tables: [STOCK, holdsTable(true)] });
      expect(ours.play(script)).toBe(script);
    }
    const outcomes = new Set(scripts.join("\n").match(/(?<= => )[a-z-]+$/gm));
    expect([...outcomes].sort().join(" ")).toBe(
      "aborted check deadlock duplicate locked not-null serialization waits",
    );
  });

  it("gives the expressions the values that the evaluator's test expects", async () => {
    const texts = EXPRESSIONS.map(([text]) => text);
    expect(await evaluateOnPostgresql(url, texts)).toEqual(EXPRESSIONS.map(([, value]) => value));
  });
});
