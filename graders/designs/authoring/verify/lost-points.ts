import type { WorksheetReport } from "../../review/points/worksheet-report.ts";
import type { Place } from "../../task/definition-text.ts";

/** The IDs of the automatically graded items on which a worksheet did not get full credit. */
export function lostPoints({ expectations, diagram }: WorksheetReport): string[] {
  const { flows, missingRoles, forbidden } = diagram.verdict;
  return [
    ...expectations.filter(({ credit }) => credit < 1 - 1e-9).map(({ id }) => id),
    ...flows
      .filter(({ path, singlePoints }) => path !== undefined && singlePoints.length > 0)
      .map(({ id }) => `singlePoints.${id}`),
    ...(missingRoles.length > 0 ? ["roles"] : []),
    ...(forbidden.length > 0 ? ["forbidden"] : []),
  ];
}

const LISTS: Readonly<Record<string, string>> = {
  api: "operations",
  dataModel: "entities",
  singlePoints: "flows",
  roles: "components",
  forbidden: "edges",
};

/** The part of the definition that a point comes from. */
export function placeOfPoint(point: string): Place {
  const [part = "", ...id] = point.split(".");
  return [LISTS[part] ?? part, ...id];
}
