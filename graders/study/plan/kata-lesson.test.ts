import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { lessonBefore } from "./kata-lesson.ts";

test.each([
  ["capacity-estimator", "operations", "numbers"],
  ["availability-math", "operations", "numbers"],
  ["token-bucket", "rate-limiting", "rate-limiting"],
  ["idempotency-keys", "transactions", "transactions"],
])("%s, in %s, follows the lesson %s", (slug, chapter, lesson) => {
  expect(lessonBefore(PACKAGE_ROOT, { slug, chapter })).toBe(lesson);
});
