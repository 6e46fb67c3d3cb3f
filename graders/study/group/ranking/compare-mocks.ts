import type { SharedMock } from "../files/share-details.ts";
import type { Share } from "../files/share.ts";
import { type Criteria, withPlaces } from "./places.ts";

/** The members who did the same mock interview: same format and task, and for a repair the same mistakes. */
export interface MockComparison {
  /** Identifies the ranking in `--json`, so its wording is fixed. */
  readonly title: string;
  readonly standings: readonly (SharedMock & { readonly member: string; readonly place: number })[];
}

/**
 * Ranks each member's first try at an interview by points, then correctness, then the points of the first design,
 * then hints, then minutes. Later tries do not count, because the task is already known.
 */
export function compareMocks(shares: readonly Share[], task?: string): MockComparison[] {
  const byTitle = new Map<string, Map<string, SharedMock & { member: string }>>();
  for (const { as: member, mocks = [] } of shares) {
    for (const mock of mocks.filter(({ kata }) => kata === (task ?? kata))) {
      const firstTries = byTitle.get(titleOf(mock)) ?? new Map();
      if (!firstTries.has(member)) firstTries.set(member, { ...mock, member });
      byTitle.set(titleOf(mock), firstTries);
    }
  }
  return [...byTitle]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([title, tries]) => ({ title, standings: withPlaces([...tries.values()], criteriaOf) }));
}

function titleOf({ format, kata, seed, edition, kataVersion, isScaling }: SharedMock): string {
  const title = `${isScaling === true ? "scaling" : format} round: ${kata}`;
  // Scaling interviews are ranked separately, since their points are not comparable with level-by-level ones.
  if (isScaling === true) return title;
  // Points are comparable only under the same rules, which change with the version, or formerly the edition.
  const variant = [
    seed !== undefined && `seed ${seed}`,
    edition !== undefined && `edition ${edition}`,
    kataVersion !== undefined && `kata ${kataVersion}`,
  ];
  return [title, ...variant].filter(Boolean).join(", ");
}

function criteriaOf(mock: SharedMock): Criteria {
  const { points, isIncorrect = false, firstPoints = 0, hints, minutes } = mock;
  return [-points, Number(isIncorrect), -firstPoints, hints, minutes];
}
