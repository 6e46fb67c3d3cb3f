import { describe, expect, it } from "vitest";
import { ANOMALIES, runAnomaly } from "./fixtures/anomalies.ts";
import { Connections } from "./fixtures/connections.ts";
import { STOCK } from "./fixtures/tables.ts";

const IN_WRITES = ["PMP in a write", "G-single in a write"];
const SKEWS = ["G2-item", "G2"];
const UNREPEATABLE = ["PMP", "G-single", "P4", ...IN_WRITES, ...SKEWS];

/** Which anomalies each level allows, from the table of Hermitage (github.com/ept/hermitage). */
const ALLOWED = [
  ["postgresql", "READ COMMITTED", UNREPEATABLE],
  ["postgresql", "REPEATABLE READ", SKEWS],
  ["postgresql", "SERIALIZABLE", []],
  ["mysql", "READ UNCOMMITTED", ["G1a", "G1b", "G1c", "OTV", ...UNREPEATABLE]],
  ["mysql", "READ COMMITTED", UNREPEATABLE],
  ["mysql", "REPEATABLE READ", ["P4", ...IN_WRITES, ...SKEWS]],
  ["mysql", "SERIALIZABLE", []],
] as const;

describe("anomalies", () => {
  it.each(ALLOWED)("%s at %s allows those that a real server does", (product, level, allowed) => {
    const shown = Object.entries(ANOMALIES).filter(([, anomaly]) =>
      anomaly.shows.test(runAnomaly(new Connections({ product, tables: [STOCK] }), anomaly, level)),
    );
    expect(new Set(shown.map(([name]) => name))).toEqual(new Set<string>(allowed));
  });
});
