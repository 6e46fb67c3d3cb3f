import { expect, test } from "vitest";
import { judgeChanged } from "../../../fixtures/design-sheet.ts";
import { fails, findingsIn } from "../../../fixtures/findings.ts";
import { judged } from "../../../fixtures/regional-design.ts";

test.each([
  [{}, {}, []],
  [{ api: "" }, {}, [fails("single-region-stops-request", { box: "API", request: "put" })]],
  [{ api: "" }, { mayStop: ["put", "get"] }, []],
  [{ db: "1" }, {}, [fails("single-region-loses-data", { box: "DB", data: "rows" })]],
  [{ db: "2", write: "quorum" }, {}, [fails("no-majority-of-regions", { box: "DB" })]],
  [
    { write: "leader" },
    { losesNoWrite: ["rows"] },
    [fails("write-not-replicated", { data: "rows" })],
  ],
  [{ write: "quorum" }, { losesNoWrite: ["rows"] }, []],
  // Each of two regions gets 15,000 requests and their calls, for three servers of 5,000.
  [
    { machines: 3 },
    {},
    [fails("overloaded-without-region", { box: "API", share: expect.closeTo(1.05) })],
  ],
])("%o, given %o", (design, promises, expected) => {
  expect(findingsIn(judged(design, promises), "region")).toMatchObject(expected);
});

test("routers that cannot take a lost region's users", () => {
  const boxes = "| Router | service | 190 | | | | all |";
  expect(findingsIn(judgeChanged("multi-region-database", { boxes }), "region")).toMatchObject([
    fails("overloaded-without-region", { box: "Router" }),
  ]);
});
