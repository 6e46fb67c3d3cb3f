import { expect, test } from "vitest";
import type { Box, BoxKind } from "../../../../graders/designs/index.ts";
import { isSlashInName, suggestionsFor } from "./suggestions.ts";

test.each<[string, BoxKind, BoxKind]>([
  ["Billing", "queue", "worker"],
  ["Billing", "gateway", "service"],
  ["Billing service", "queue", "service"],
])("%s behind a %s is first offered as a %s", (name, callerKind, kind) => {
  const caller = { kind: callerKind } as Box;
  const [first] = suggestionsFor(name, { boxes: [], caller, listsAllKinds: false });
  expect(first).toEqual({ type: "new", name, kind });
});

test.each([
  ["APNs ", true],
  ["Push (APNs", true],
  ["Redis Pub", true],
  ["s3", true],
  ["Push (APNs)", false],
  ["Web service", false],
])("whether a slash after '%s' is part of the name: %s", (typed, isPart) => {
  expect(isSlashInName(typed, [{ name: "S3/CloudFront" } as Box])).toBe(isPart);
});
