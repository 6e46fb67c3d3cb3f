import { existsSync } from "node:fs";
import { type Records, mocksOf } from "../record/records.ts";
import { FORMATS, type Format } from "../record/rounds.ts";
import { instantOf } from "../workspace/instant.ts";
import { mockStateFile } from "./mock-state-file.ts";

const WEEK_MS = 7 * 86_400_000;

/**
 * The command of a mock round, when one is under way or a week has passed since the last, or since
 * practice began. Formats take turns, the least practiced first.
 */
export function mockOffer(
  workspace: string,
  records: Records,
  now: Date,
  planStart?: string,
): string | undefined {
  if (existsSync(mockStateFile(workspace))) return "kata mock";
  const mocks = mocksOf(records);
  const beginnings = records.all.flatMap(
    ({ attempts: [first] }) => first?.startedAt ?? first?.grades[0]?.at ?? [],
  );
  const since = instantOf(
    mocks.at(-1)?.at ??
      [...beginnings, ...(planStart === undefined ? [] : [planStart])].toSorted()[0],
  );
  if (since === undefined || now.getTime() - since.getTime() < WEEK_MS) return undefined;
  const canRepair = records.all.some(({ isUnlocked, isBegun }) => isUnlocked && !isBegun);
  const held = (format: Format): number => mocks.filter((mock) => mock.format === format).length;
  const [format] = FORMATS.filter((it) => it !== "repair" || canRepair).toSorted(
    (a, b) => held(a) - held(b),
  );
  return `kata mock --format ${format}`;
}
