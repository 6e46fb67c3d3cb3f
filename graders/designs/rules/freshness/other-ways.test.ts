import { expect, test } from "vitest";
import { findingsAt, gradeChanged } from "../../../fixtures/design-sheet.ts";

const CASES = [
  {
    slug: "ticket-booking",
    request: "map",
    data: "seats",
    path: ["Fan", "Booking service", "Map cache", "Booking DB"],
  },
  {
    slug: "online-judge",
    request: "leaderboard",
    data: "submissions",
    path: ["Browser", "API", "Ranking", "Main DB"],
  },
];

test.for(CASES)(
  "cached $data are as fresh as the $request must be",
  ({ slug, request, data, path }) => {
    const [client, service, cache, store] = path;
    const staleCaches = (ttl: string): unknown[] => {
      const steps = `sequenceDiagram
      ${client}->>${service}: ${request}
      ${service}->>${cache}: read ${data}
      opt miss
        ${service}->>${store}: read ${data}
        ${service}->>${cache}: write ${data} [ttl=${ttl}]
      end`;
      const options = { skipsIncidents: true };
      const { design } = gradeChanged(slug, { requests: { [request]: steps } }, options);
      return findingsAt(design!, `request.${request}`);
    };
    expect(staleCaches("1m")).toMatchObject([
      { rule: "stale-cache", params: { ageSeconds: 60, limitSeconds: 30 } },
    ]);
    expect(staleCaches("10s")).toEqual([]);
  },
);
