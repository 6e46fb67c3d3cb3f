import { expect, test } from "vitest";
import { gradeEdited } from "../../../fixtures/design-sheet.ts";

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
