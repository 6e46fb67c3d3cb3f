import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../files/package-root.ts";
import { loadSystem } from "../designs/authoring/open/load-system.ts";
import type { System } from "../designs/task/system.ts";
import { createVariant } from "../designs/task/variant.ts";
import { parseWorksheet } from "../designs/sheet/document/parse-worksheet.ts";
import { gradeWorksheet } from "./grade-worksheet.ts";
import { renderMarkdown } from "./render-markdown.ts";

test("parts added to a definition count for new sheets, but not for stored ones", () => {
  const old = loadSystem(PACKAGE_ROOT, "twitter");
  const since = old.version + 1;
  const grown: System = {
    ...old,
    version: since,
    design: {
      ...old.design!,
      coreRequests: undefined,
      leadEstimates: [...old.design!.leadEstimates!, "added"],
    },
    estimates: { ...old.estimates, added: { ...old.estimates["ingress"]!, since } },
    operations: [
      ...old.operations,
      { ...old.operations[0]!, id: "mute", verbs: ["mute"], nouns: ["mute"], since },
    ],
  };
  const sheet = renderMarkdown({
    variant: createVariant(old),
    audience: "answers",
    prefix: "decimal",
    hints: false,
    katas: [],
  });
  const grade = (text: string) =>
    gradeWorksheet(grown, parseWorksheet(text), { hints: false, threshold: 60 });

  expect(grade(sheet)).toMatchObject({
    definitionVersion: old.version,
    estimates: { points: 20 },
    api: { points: 10 },
  });
  const startedLater = grade(sheet.replace(/^version: .*/m, `version: ${since}`));
  expect(startedLater.estimates.points).toBeLessThan(20);
  expect(startedLater.api.points).toBeLessThan(10);
});
