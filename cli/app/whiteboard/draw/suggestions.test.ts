import { expect, test } from "vitest";
import type { Box, BoxKind } from "../../../../graders/designs/index.ts";
import { suggestionsFor } from "./suggestions.ts";

test.each<[string, BoxKind, BoxKind]>([
  ["Billing", "queue", "worker"],
  ["Billing", "gateway", "service"],
  ["Billing service", "queue", "service"],
])("%s behind a %s is first offered as a %s", (name, callerKind, kind) => {
  const caller = { kind: callerKind } as Box;
  const [first] = suggestionsFor(name, { boxes: [], caller, listsAllKinds: false });
  expect(first).toEqual({ type: "new", name, kind });
});
