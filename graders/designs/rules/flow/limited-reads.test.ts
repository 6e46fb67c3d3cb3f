import { expect, test } from "vitest";
import { editedSheet, gradeEdited } from "../../../fixtures/design-sheet.ts";
import { blueprintOf } from "../../authoring/verify/design-file.ts";
import { requestsAmong } from "../evidence.ts";
import { limitedReads } from "./limited-reads.ts";

const ALL = "SELECT followerID FROM follows WHERE followeeID = :authorId";

test.for([
  [`${ALL} LIMIT 1000`, "needs-answer"],
  [`${ALL} ORDER BY followerID LIMIT :pageSize`, "needs-answer"],
  [`${ALL} AND followerID > :cursor ORDER BY followerID LIMIT 1000`, "passed"],
  [`${ALL} LIMIT 1000 OFFSET :offset`, "passed"],
  [ALL, "passed"],
] as const)("a fan-out after %s", ([read, state]) => {
  const { design } = gradeEdited(
    "twitter",
    { edits: [["Fan-out->>Follows DB: read follows", `Fan-out->>Follows DB: ${read}\n%%`]] },
    { skipsIncidents: true },
  );
  expect(design!.challenges.find(({ id }) => id === "followers")?.state).toBe(state);
});

test.for([
  [
    "fraud-detection",
    "Scorer->>Counter cache: write counters",
    "Scorer->>Archive: SELECT amount FROM decisions WHERE cardID = :cardId ORDER BY at DESC LIMIT 100",
  ],
  [
    "typeahead",
    "Aggregator->>Count store: write counts",
    `Aggregator->>Count store: SELECT phrase FROM suggestions WHERE prefix = :prefix LIMIT 10
    Aggregator->>Count store: write suggestions`,
  ],
] as const)("a limited read in %s is no fan-out", ([slug, step, added]) => {
  const { subject, sheet } = editedSheet(slug, { edits: [[step, `${added}\n${step}`]] });
  const blueprint = blueprintOf(subject, sheet);
  const routes = requestsAmong(blueprint.routes);
  expect(routes.flatMap((route) => limitedReads(blueprint, route))).toEqual([]);
});
