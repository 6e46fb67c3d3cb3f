import { expect, test } from "vitest";
import { loadSystem } from "../designs/authoring/open/load-system.ts";
import { PACKAGE_ROOT } from "../files/package-root.ts";
import { gradeOf, readRecord } from "../fixtures/released-grades.ts";

const SYSTEM = loadSystem(PACKAGE_ROOT, "url-shortener");

test.for(["", "edition: 1\n", "edition: 4\n", "edition: 99\n"])(
  "the header %j changes no grade",
  (line) => {
    for (const { name, text, ...recorded } of readRecord(SYSTEM.slug)) {
      const sheet = text.replace(/^edition: .*\n/m, "").replace(/^set: /m, `${line}$&`);
      expect(gradeOf(SYSTEM, sheet), name).toEqual(recorded);
    }
  },
);
