import type { System } from "../../designs/task/system.ts";
import { parseWorksheet } from "../../designs/sheet/document/parse-worksheet.ts";
import { checkGenerated } from "../../designs/authoring/verify/check-sensitivity.ts";
import type { FormatChecks, Sensitivity, Trial } from "../../designs/authoring/verify/formats.ts";
import { withSlot } from "../../designs/authoring/verify/generate-slips.ts";
import type { Problem } from "../../designs/authoring/verify/problem.ts";
import { checkWords } from "./check-words.ts";
import { wrongDiagrams } from "./diagram/wrong-diagrams.ts";
import { keywordStuffing } from "./keyword-stuffing.ts";

/** The largest share of the coverage points that keyword stuffing may earn. */
const MAX_STUFFING_SHARE = 0.25;

/** The checks of a definition with one drawn diagram. */
export function keywordChecks(system: System): FormatChecks {
  return {
    checkTask: () => [],
    checkTexts: () => checkWords(system),
    tryAnswers: (trial) => Promise.resolve(tryAnswers(system, trial)),
  };
}

function tryAnswers(system: System, { model, blank, grade }: Trial): Sensitivity {
  const { hints } = grade(parseWorksheet(keywordStuffing(blank, system)));
  const stuffingShare = hints === null ? 0 : hints.points / hints.of;
  const slips = Object.entries(wrongDiagrams(system)).map(([slip, diagram]) => ({
    slip,
    loses: system.flows.map(({ id }) => `flows.${id}`),
    worksheet: withSlot(model, "diagram", diagram),
  }));
  return {
    problems: [
      ...checkStuffing(stuffingShare),
      ...slips.flatMap((it) => checkGenerated(grade, it)),
    ],
    wrong: slips.length,
    stuffingShare,
  };
}

function checkStuffing(share: number): Problem[] {
  if (share <= MAX_STUFFING_SHARE) return [];
  const message = `A list of all keywords earns ${Math.round(share * 100)} % of the coverage points, more than ${MAX_STUFFING_SHARE * 100} %.`;
  return [
    {
      check: "salad",
      place: ["requirements"],
      message,
      fix: "Give each concept at least two terms.",
    },
  ];
}
