import { expect, test } from "vitest";
import { findSystems } from "../../../designs/task/find-systems.ts";
import type { System } from "../../../designs/task/system.ts";
import { loadSystem } from "../../../designs/authoring/open/load-system.ts";
import { parseQuantity } from "../../../designs/quantity/parse-quantity.ts";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { askedPart } from "./asked-part.ts";
import { spokenFigure } from "./spoken-figure.ts";

const TWITTER = loadSystem(PACKAGE_ROOT, "twitter");

function heard(system: System, id: string, text: string) {
  const { kind } = system.estimates[id]!;
  return parseQuantity(spokenFigure(askedPart(text, system, id), kind), kind);
}

const BOTH = [
  "200M x 10 / 100k = 20k/s average, 60k at peak",
  "60k/s at peak and 20k/s on average",
  "avg 20k/s (peak 60k/s)",
  "20k/s, times 3 for the peak, so 60k/s",
];

test.each([
  ...BOTH.map((it) => ["timelineRps", it, 20e3] as const),
  ["timelineRps", "20k/s, so about 10 servers", 20e3],
  ["timelineRps", "200M users, so 60k/s at peak", 60e3],
  ["timelineRps", "roughly 23k/s, call it 70k when it is busy", 23e3],
  ["storagePerDay", "about 10 TB a day, so 3.6 PB a year", 10e12],
  ["feedCache", "1.3 TB, or about 4 TB with replication", 1.3e12],
  ["feedCache", "6.4 KB each, so 1.3 TB", 1.3e12],
] as const)("%s: %s", (id, text, value) => {
  expect(heard(TWITTER, id, text)).toMatchObject({ value });
});

test("every rate that names its load is heard for that load", () => {
  for (const system of [...findSystems(PACKAGE_ROOT).keys()].map((it) =>
    loadSystem(PACKAGE_ROOT, it),
  ))
    for (const [id, { kind, label }] of Object.entries(system.estimates)) {
      if (kind !== "rate" || !/peak|average/i.test(label)) continue;
      const value = /peak/i.test(label) ? 60e3 : 20e3;
      for (const text of BOTH)
        expect(heard(system, id, text), `${label}: ${text}`).toMatchObject({ value });
    }
});
