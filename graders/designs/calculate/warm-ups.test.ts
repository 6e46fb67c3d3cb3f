import { expect, test } from "vitest";
import { CACHED_READ, type Toy, toyRoute } from "../../fixtures/toy-design.ts";

const [HOT, ALL] = [1e9, 1e12];
const ROWS = {
  total: "TB",
  hot: "GB",
  loss: "rebuilt",
  writtenBy: [],
  replaces: ["call provider"],
};
const READ = "Worker->>Redis: read rows";
const COPY = `${READ}\nWorker->>Redis: write rows`;

function daily(steps: string): string {
  return `loop every 1d\n${steps}\nend`;
}

test.each<[string, Toy, number]>([
  ["a job copies them within the cache", {}, HOT],
  ["a request copies them", { job: "", put: COPY.replaceAll("Worker", "API") }, HOT],
  ["a job only reads them", { job: daily(READ) }, ALL],
  ["a job saves them to a database", { job: daily(`${READ}\nWorker->>DB: write rows`) }, ALL],
  ["a job adds to them", { job: daily(`${READ}\nWorker->>Redis: increment rows`) }, ALL],
  ["they are no copy of other data", { rows: { ...ROWS, replaces: undefined } }, ALL],
  ["a request produces them", { rows: { ...ROWS, writtenBy: ["put"] } }, ALL],
  ["a request needs them, without a fallback", { get: COPY.replaceAll("Worker", "API") }, ALL],
])("the bytes of rows that a cache must hold if %s", (_, toy, bytes) => {
  const [blueprint] = toyRoute({ rows: ROWS, get: CACHED_READ, job: daily(COPY), ...toy }, "get");
  const redis = blueprint.design.boxes.find(({ name }) => name === "Redis")!;
  expect(blueprint.heldBy(redis).get("rows")).toBe(bytes);
});
