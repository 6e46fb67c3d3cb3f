import { readFileSync } from "node:fs";
import { DIRECTIVES, readScript } from "../../../../graders/designs/index.ts";
import { ADDRESS } from "../../api/addresses.ts";
import { finishBuild } from "../../finish-build.ts";
import { manualFiles } from "../reading/manual-files.ts";
import { titleOf } from "../reading/read-manual.ts";
import { answerPassages } from "./answer-passages.ts";
import { readBuiltPassages } from "./built-index.ts";
import type { PackAnswer } from "./pack-answers.ts";
import { ANSWER_PASSAGES_FILE, type Passage, passagesOf } from "./passage.ts";

/** Manual pages excluded from the search. They list nearly every topic without explaining it. */
const UNSEARCHED = new Set(["changelog", "reference/catalog", "reference/design-problems"]);

const FOR_AUTHORS = /^(?:authoring|contributing|internals)/;

/** The passages that only the app searches: our answers, the manual, and the answers of packs. */
export function readManualAndAnswers(ofPacks: readonly PackAnswer[] = []): Passage[] {
  finishBuild();
  return [
    ...readBuiltPassages(ANSWER_PASSAGES_FILE),
    ...manualPassages(),
    ...ofPacks.flatMap(packAnswerPassages),
  ];
}

function manualPassages(): Passage[] {
  return [...manualFiles()]
    .filter(([name]) => !UNSEARCHED.has(name))
    .flatMap(([name, file]) => {
      const markdown = readFileSync(file, "utf8");
      const title = titleOf(markdown.slice(0, markdown.indexOf("\n")));
      const kind = FOR_AUTHORS.test(name) ? "authoring" : "manual";
      const addressOf = (anchor?: string): string => ADDRESS.manualPage(name, anchor);
      return passagesOf(markdown, { kind, page: title, title, addressOf });
    });
}

function packAnswerPassages({ system, walkThrough }: PackAnswer): Passage[] {
  try {
    return answerPassages(
      system,
      readScript(walkThrough, DIRECTIVES, () => {}),
    );
  } catch {
    return []; // An unverified problem may have a formula that cannot be computed.
  }
}
