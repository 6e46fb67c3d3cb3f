import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith } from "../../../../../graders/fixtures/folder-with.ts";
import { gradescopeTimes } from "./gradescope-times.ts";

const until = (day: number) => ({ due_date: `2026-12-${day}T15:59:00.000000-08:00` });

test.each([
  [[{}], undefined],
  [[{ assignment: until(18) }], undefined],
  [[{ assignment: until(21) }, { assignment: until(19) }, {}], "2026-12-21T23:59:00.000Z"],
])("the users %j have the extension %s", (users, extension) => {
  const metadata = { created_at: "2026-12-21T02:00:00-08:00", assignment: until(18), users };
  const dir = folderWith({ "submission_metadata.json": JSON.stringify(metadata) });
  expect(gradescopeTimes({ write: () => {} }, join(dir, "submission"))).toEqual({
    submitted: "2026-12-21T10:00:00.000Z",
    extension,
  });
});
