import type { Identity, RosterLine } from "../class-state.ts";

/** Matches students to roster lines: by ID, or else by a name that is unique on both sides. */
export function matchRoster(
  students: readonly Identity[],
  roster: readonly RosterLine[],
): Map<Identity, RosterLine> {
  const matches = new Map<Identity, RosterLine>();
  const pair = (
    namesOf: (student: Identity) => readonly (string | undefined)[],
    namesIn: (line: RosterLine) => readonly (string | undefined)[],
  ): void => {
    const taken = new Set(matches.values());
    const unmatchedStudents = byName(
      students.filter((student) => !matches.has(student)),
      namesOf,
    );
    const unmatchedLines = byName(
      roster.filter((line) => !taken.has(line)),
      namesIn,
    );
    for (const [name, student] of unmatchedStudents) {
      const line = unmatchedLines.get(name);
      if (student === undefined || line === undefined) continue;
      // Two students can share a name, but not a platform's ID.
      const isSamePlatform = student.platform !== undefined && student.platform === line.platform;
      if (matches.has(student) || taken.has(line) || (isSamePlatform && student.id !== line.id))
        continue;
      matches.set(student, line);
      taken.add(line);
    }
  };
  pair(idOf, idOf);
  pair(
    ({ alias }) => [alias],
    ({ student, aliases }) => [student, ...aliases],
  );
  pair(
    ({ student }) => [student],
    ({ student, name, id, aliases }) => [student, name, id, ...aliases],
  );
  return matches;
}

/** Moodle's participant 12 is not the student whose number in a roster is 12. */
function idOf({ platform, id }: Identity | RosterLine): string[] {
  return id === undefined ? [] : [`${platform} ${id}`];
}

/** An ambiguous name maps to undefined, so it matches no student. */
function byName<T>(
  items: readonly T[],
  namesOf: (item: T) => readonly (string | undefined)[],
): Map<string, T | undefined> {
  const found = new Map<string, T | undefined>();
  for (const item of items) {
    const names = namesOf(item).flatMap((name) => name?.normalize().toLowerCase() ?? []);
    for (const name of new Set(names)) found.set(name, found.has(name) ? undefined : item);
  }
  return found;
}
