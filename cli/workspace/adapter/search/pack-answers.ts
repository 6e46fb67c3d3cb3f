import {
  DIRECTIVES,
  openSystem,
  readScript,
  readWalkThroughFile,
  type System,
  systemsInUse,
} from "../../../../graders/designs/index.ts";
import { answerPassages } from "./answer-passages.ts";
import type { Passage } from "./passage.ts";

/** What the search reads of a pack's design task. The build has done the same for our own. */
export interface PackAnswer {
  readonly system: System;
  readonly walkThrough: string;
}

/** A task that cannot be read is left out here, and the list of designs says why. */
export async function readPackAnswers(workspace: string): Promise<PackAnswer[]> {
  const answers = await Promise.allSettled(
    [...systemsInUse(workspace).values()]
      .filter(({ origin }) => origin === "pack")
      .map(async ({ slug, file }) => ({
        system: await openSystem(workspace, slug),
        walkThrough: readWalkThroughFile(file) ?? "",
      })),
  );
  return answers.flatMap((it) => (it.status === "fulfilled" ? it.value : []));
}

export function packAnswerPassages({ system, walkThrough }: PackAnswer): Passage[] {
  try {
    return answerPassages(
      system,
      readScript(walkThrough, DIRECTIVES, () => {}),
    );
  } catch {
    return []; // A task that was never verified may have a formula that cannot be computed.
  }
}
