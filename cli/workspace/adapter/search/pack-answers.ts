import {
  openSystem,
  readWalkThroughFile,
  type System,
  systemsInUse,
} from "../../../../graders/designs/index.ts";

/** The searchable parts of a pack's design problem. Our own problems are indexed at build time. */
export interface PackAnswer {
  readonly system: System;
  readonly walkThrough: string;
}

/** Reads the packs' design problems. It skips unreadable ones, which the list of designs reports. */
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
