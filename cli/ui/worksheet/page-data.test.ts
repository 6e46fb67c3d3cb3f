import { expect, test } from "vitest";
import { openSystem } from "../../../graders/designs/authoring/open/open-system.ts";
import { pageData } from "../../workspace/designs/page-data.ts";
import { parsePageData, stringifyPageData } from "./page-data.ts";

test("a page holds what its older definitions share only once, and gets all three back whole", async () => {
  const data = pageData(await openSystem(".", "twitter"), "candidate", "");
  const json = stringifyPageData(data);
  expect(json.split(JSON.stringify(data.system.clarifications))).toHaveLength(2);
  expect(parsePageData(json)).toEqual(data);
});
