import type { Audience, Overrides, System } from "../../../graders/designs/index.ts";

/** What the CLI puts into a worksheet's page for its script. */
export interface PageData {
  readonly audience: Audience;
  /** The name to save under. */
  readonly file: string;
  /** The sheet as it was generated. */
  readonly markdown: string;
  readonly system: System;
  /** Grades a sheet from before the system had a design. */
  readonly keywordSystem: System | undefined;
  /** Grades a sheet from before its steps were typed. */
  readonly format2System: System | undefined;
  /** The assumptions that a twist has changed since the sheet was written. */
  readonly changed?: Overrides | undefined;
}

/** Stands for a field of an older definition that is the same in the current definition, as most are. */
const UNCHANGED = "(unchanged)";

export function stringifyPageData(data: PageData): string {
  return JSON.stringify(
    mapOlderFields(data, (older, current) =>
      JSON.stringify(older) === JSON.stringify(current) ? UNCHANGED : older,
    ),
  );
}

export function parsePageData(json: string): PageData {
  return mapOlderFields(JSON.parse(json) as PageData, (older, current) =>
    older === UNCHANGED ? current : older,
  );
}

function mapOlderFields(
  data: PageData,
  change: (older: unknown, current: unknown) => unknown,
): PageData {
  const changed = (system: System | undefined): System | undefined =>
    system && {
      ...system,
      ...Object.fromEntries(
        Object.entries(system).map(([name, value]) => [
          name,
          change(value, data.system[name as keyof System]),
        ]),
      ),
    };
  return {
    ...data,
    keywordSystem: changed(data.keywordSystem),
    format2System: changed(data.format2System),
  };
}
