import { expect, test } from "vitest";
import { sharedAttributeNote } from "./shared-attribute.ts";

test.each(["data = {}", "data: dict[str, int] = dict()", "data = defaultdict(list)"])(
  "%s in a class body is shared",
  (line) => {
    expect(sharedAttributeNote(`class Store:\n  # The rows\n  ${line}`)).toContain(
      "Line 3 creates `data`",
    );
  },
);

test.each([
  "  data = {}\n  def __init__(self):\n    self.data = {}",
  "  def scan(\n    self,\n  ):\n    found = []",
  "  UNITS = {'k': 1000}",
  "  data: list[int] = field(default_factory=list)",
])("nothing is shared in %j", (body) => {
  expect(sharedAttributeNote(`class Store:\n${body}`)).toBeUndefined();
});
