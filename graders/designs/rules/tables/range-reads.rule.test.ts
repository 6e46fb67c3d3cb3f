import { describe, expect, test } from "vitest";
import { type Changes, gradeChanged } from "../../../fixtures/design-sheet.ts";

function rulesOn(slug: string, changes: Changes): string[] {
  const { checks, isComputed } = gradeChanged(slug, changes).design!;
  expect(isComputed).toBe(true);
  return checks.find(({ id }) => id === "rangeReads")?.faults.map(({ rule }) => rule) ?? [];
}

describe("a read by due time", () => {
  const withTimers = (timers: string): Changes => ({
    dataModel: `jobs(id pk, schedule, payload)\nruns(job_id pk, scheduled_at pk, status index)\n${timers}`,
  });
  const PICKED = "The dispatch request reads timers";

  test.each([
    ["timers(job_id pk, due_at index)", []],
    ["timers(job_id pk, status, next_run_at, index (status, next_run_at))", []],
    ["timers(time_bucket partition key, job_id sort key)", []],
    ["timers(shard pk, fire_time pk, job_id pk)", []],
    ["timers(job_id pk, due_at)\nagenda(minute pk, job_id pk)", []],
    ["timers(job_id pk, due_at)", ["range-read-scans"]],
    ["timers(job_id pk, due_at pk)", ["range-read-scans"]],
    ["timers(job_id pk, due_at, created_at index, status index)", ["range-read-scans"]],
    [`timers(job_id pk, due_at)\n${PICKED} by scanning every row.`, ["range-read-scans"]],
    [`timers(job_id pk, due_at)\n${PICKED} through its key (job_id).`, ["range-read-scans"]],
    [`timers(job_id pk, wake index)\n${PICKED} through its index (wake).`, []],
    [`timers(job_id pk)\n${PICKED} through a key that is not written yet.`, ["range-read-scans"]],
  ])("in %j gets %j", (timers, rules) => {
    expect(rulesOn("job-scheduler", withTimers(timers))).toEqual(rules);
  });

  test.each([
    ["10m", "due_at", ["range-read-scans"], false],
    ["1h", "due_at", [], true],
    ["1h", "due_at index", [], false],
  ])("every %s with %j gets %j, and is left unchecked: %j", (period, column, rules, isListed) => {
    const changes = {
      ...withTimers(`timers(job_id pk, ${column})`),
      requests: {
        dispatch: `loop every ${period}\nDispatcher->>Jobs DB: read timers\nDispatcher->>Jobs DB: write runs [state=pending] + write timers\nDispatcher->>Run queue: send\nend`,
      },
    };
    expect(rulesOn("job-scheduler", changes)).toEqual(rules);
    const { notChecked } = gradeChanged("job-scheduler", changes).design!;
    expect(notChecked.some(({ rule }) => rule === "batch-scan-not-checked")).toBe(isListed);
  });

  test.each([
    ["next_at < now()", "index (next_at)", []],
    [":now >= next_at", "index (status, next_at)", []],
    ["wake < now()", "index (wake)", []],
    ["next_at < now()", "time_bucket, index (time_bucket, next_at)", []],
    ["tries < 3", "index (next_at)", []],
    ["next_at < now()", "index (last_at)", ["range-read-scans"]],
    [":now >= next_at", "index (last_at, next_at)", ["range-read-scans"]],
    ["next_at < now() AND last_at IS NOT NULL", "index (last_at)", ["range-read-scans"]],
    ["next_at < now()", "index (wake)", ["range-read-scans"]],
    ["wake < now()", "index (next_at)", ["range-read-scans"]],
  ])("where %s, with %s, gets %j", (condition, index, rules) => {
    const changes = {
      ...withTimers(`timers(job_id pk, status, tries, wake, last_at, next_at, ${index})`),
      requests: {
        dispatch: `loop every 1s\nDispatcher->>Jobs DB: SELECT job_id FROM timers WHERE ${condition}\nDispatcher->>Jobs DB: write runs [state=pending] + write timers\nDispatcher->>Run queue: send\nend`,
      },
    };
    expect(rulesOn("job-scheduler", changes)).toEqual(rules);
  });

  test("is judged in a frequent job, but not in a nightly one", () => {
    const dataModel =
      "jobs(id pk, schedule, payload)\nruns(job_id pk, scheduled_at pk, status)\ntimers(due_at pk, job_id pk)";
    const every = (period: string): string[] =>
      rulesOn("job-scheduler", {
        dataModel,
        jobs: `loop every ${period}\nSweeper->>Jobs DB: read runs [state=pending]\nSweeper->>Run queue: send\nend`,
      });
    expect([every("10s"), every("1d")]).toEqual([["ask-range-read"], []]);
  });
});

test("a job's later search for pending rows is judged too", () => {
  const dataModel =
    "drivers(id pk, offer_expires_at index)\ntrips(id pk, rider_id, driver_id, status)";
  expect(rulesOn("uber", { dataModel })).toEqual(["ask-range-read"]);
  expect(rulesOn("uber", { dataModel: `${dataModel}\nindex (status)` })).toEqual([]);
});

test.for([
  ["the same timer", "", ["ask-range-read"]],
  ["another timer of that server", "end\nloop every 1s\n", []],
] as const)("a job's read of seats, which %s writes", ([, between, rules]) => {
  const read = "Reconciler->>Booking DB: SELECT seatID, status FROM seats WHERE eventID = ?";
  const changes = {
    dataModel: "seats(eventID pk, seatID pk, status, heldUntil)",
    jobs: `loop every 1s\n${read}\n${between}Reconciler->>Booking DB: write seats\nend`,
  };
  expect(rulesOn("ticket-booking", changes)).toEqual(rules);
});

describe("a read by place", () => {
  const searchAt = (box: string): Record<string, string> => ({
    search: `User->>Load balancer: [browser=0s] search\nLoad balancer->>Search API: forward\nSearch API->>${box}: read index`,
    edit: `Owner->>Load balancer: edit\nLoad balancer->>Business API: forward\nBusiness API->>Business DB: write businesses\nBusiness API->>${box}: write index`,
  });

  test.each([
    [", geohash index)", []],
    [", h3, index (category, h3))", []],
    [")\nCREATE INDEX ON businesses USING GIST (ll_to_earth(lat, lng));", []],
    [")\ncells(s2_cell pk, business_id pk)", []],
    [", geohash)", ["range-read-scans"]],
    [", index (lat, lng))", ["range-read-scans"]],
    [")\ncells(business_id pk, s2_cell pk)", ["range-read-scans"]],
  ])("with %j gets %j", (rest, rules) => {
    const changes = {
      dataModel: `businesses(id pk, lat, lng, category${rest}`,
      boxes: "| Business DB | sql | | 1 | 3 | |",
      requests: searchAt("Business DB"),
    };
    expect(rulesOn("proximity-service", changes)).toEqual(rules);
  });

  test.each([
    ["businesses(geohash pk, business_id, category)", ["ask-key-repeats"]],
    [
      "businesses(geohash pk, business_id)\nNo column of businesses holds it (rowID).",
      ["key-too-narrow"],
    ],
    ["businesses(id pk, lat, lon, category)\ngeo(geohash pk, business_id)", ["ask-key-repeats"]],
    ["businesses(id pk, lat, lon, category)\ngeo(geohash pk, business_id pk)", []],
    ["businesses(id pk, lat, lon, category)\ngeo(geohash pk, business_ids)", []],
  ])("needs more than a cell as its primary key: %j gets %j", (dataModel, rules) => {
    const changes = { dataModel, requests: searchAt("Business DB") };
    expect(rulesOn("proximity-service", changes)).toEqual(rules);
  });

  test.each([
    ["Redis | | 6 | 2 | businessID", ["area-on-all-shards"]],
    ["Redis | | 2 | 2 | businessID", []],
    ["Redis | | 6 | 2 | cell", []],
    ["Elasticsearch | | 6 | 2 | businessID", []],
  ])("in %s gets %j", (row, rules) => {
    const changes = { boxes: `| Index | ${row} |`, requests: searchAt("Index") };
    expect(rulesOn("proximity-service", changes)).toEqual(rules);
  });
});
