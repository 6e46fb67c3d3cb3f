import { expect, test } from "vitest";
import { editedSheet } from "../../../fixtures/design-sheet.ts";
import { blueprintOf, withChanges } from "../../authoring/verify/design-file.ts";

test.for([
  ["another worker at the same store", "Reconciler->>Booking DB: read bookings", [2, 1]],
  ["the same worker", "Map builder->>Booking DB: read bookings", [3]],
  ["a relay of the first one's write", "Booking DB-)Reconciler: relay", [3]],
] as const)("a second timer with %s", ([, step, lengths]) => {
  const jobs = `sequenceDiagram
    loop every 1s
      Map builder->>Map cache: write maps
      Map builder->>Booking DB: write snapshots
    end
    loop every 5m
      ${step}
    end`;
  const { subject, sheet } = editedSheet("ticket-booking", { edits: [] });
  const changed = withChanges(sheet, ["## Background jobs", "```", jobs, "```"].join("\n"));
  const drawn = blueprintOf(subject, changed).routes.filter(({ request }) => request === undefined);
  expect(drawn.map(({ steps }) => steps.length)).toEqual(lengths);
});
