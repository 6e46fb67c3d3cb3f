import { expect, test } from "vitest";
import { errorName, nameErrorClasses } from "./error-names.ts";
import { throws } from "./violation.ts";

class FullError extends Error {}
class Closed extends Error {
  override name = "closed";
}
class BadCapacity extends RangeError {
  override name = "BadCapacity";
}
const subject = { FullError, ClosedError: Closed, BadCapacity, AliasError: TypeError };
nameErrorClasses(subject, ["FullError", "ClosedError", "AliasError"]);

const throwing = (error: Error) => (): never => {
  throw error;
};

test("an exported class that sets no name gets its exported one, and a built-in keeps its own", () => {
  expect(new FullError().name).toBe("FullError");
  expect(new TypeError().name).toBe("TypeError");
});

test.each([
  [new FullError(), "FullError"],
  [new Closed(), "ClosedError"],
  [new BadCapacity(), "RangeError"],
])("%s counts as a %s and not as a SyntaxError", (error, name) => {
  expect(errorName(error, subject)).toBe(name);
  expect(() => throws(throwing(error), name, "the call")).not.toThrow();
  expect(() => throws(throwing(error), "SyntaxError", "the call")).toThrow("the call");
});
