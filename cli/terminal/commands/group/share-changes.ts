import type { Collected } from "../../../../graders/study/index.ts";
import type { ArgsOf } from "../args-of.ts";
import type { SHARE } from "./usage.ts";

type Work = Collected["work"];

export function keptLines(chosen: Work, written: Work): string[] {
  const { designs, code } = partsOnlyIn(written, chosen);
  return [
    designs && `You shared these designs before, so they stay in it, with any changes: ${designs}.`,
    code &&
      `You shared your code for these katas before, so it stays in it, for your best grade: ${code}.`,
    (designs || code) && "To take back what you shared before, add --withdraw.",
  ].filter(Boolean);
}

export function withdrawnLines(previous: Work | undefined, written: Work): string[] {
  const { designs, code } = partsOnlyIn(previous ?? written, written);
  return [
    designs && `Withdrew these designs: ${designs}.`,
    code && `Withdrew your code for these katas: ${code}.`,
    designs || code
      ? "The others may still have copies."
      : "There was nothing to withdraw in that place.",
  ].filter(Boolean);
}

export function unsharedLines(
  work: Work,
  drawn: readonly string[],
  args: ArgsOf<typeof SHARE>,
): string[] {
  const coded = katasWithCode(work);
  const designs = listExcept(drawn, systemsIn(work));
  const code = listExcept(
    work.grades.map(({ kata }) => kata),
    coded,
  );
  return [
    !args.withDesigns &&
      designs !== "" &&
      `These designs are not in it: ${designs}. To share them, add --with-designs.`,
    !args.withSource &&
      coded.length > 0 &&
      code !== "" &&
      `Your code for these katas is not in it: ${code}. To share it, add --with-source.`,
  ].filter((line) => line !== false);
}

function partsOnlyIn(work: Work, other: Work): { designs: string; code: string } {
  return {
    designs: listExcept(systemsIn(work), systemsIn(other)),
    code: listExcept(katasWithCode(work), katasWithCode(other)),
  };
}

function listExcept(slugs: readonly string[], excepted: readonly string[]): string {
  return [...new Set(slugs)].filter((it) => !excepted.includes(it)).join(", ");
}

function systemsIn({ designs = [] }: Work): string[] {
  return designs.map(({ system }) => system);
}

function katasWithCode({ grades }: Work): string[] {
  return grades.flatMap(({ kata, source }) => (source === undefined ? [] : kata));
}
