/** Budgets of `rest-router`: many routes, and long ones. */
import { defineBench, inBatches } from "kata/harness";
import { SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/apis/rest-router/stub.ts";

type Subject = typeof Stub;
const BATCH = 200;
const METHODS: readonly Stub.Method[] = ["GET", "POST", "PUT", "DELETE"];

/** 70 % static, 25 % with a parameter, 5 % with a wildcard, each for one of four methods. */
function patternOf(i: number): string {
  const service = `/v1/service-${i}`;
  if (i % 20 === 0) return `${service}/files/*path`;
  return i % 4 === 1 ? `${service}/items/:id` : `${service}/status`;
}

/** 90% are found, 5% are 404, and the rest are 405 or 400. */
function requests(routes: number, count: number): (readonly [Stub.Method, string])[] {
  const random = new SeededRandom(routes);
  return Array.from({ length: count }, (_, nth) => {
    const i = random.below(routes);
    const method = METHODS[i % METHODS.length]!;
    const path = patternOf(i).replace(":id", `item%20${nth}`).replace("*path", "a/b/c.txt");
    const miss = nth % 40;
    if (miss < 2) return [method, `${path}/none`] as const;
    if (miss === 2) return ["PATCH", path] as const;
    return [method, miss === 3 ? `${path}%` : path] as const;
  });
}

function mixed({ Router }: Subject, routes: number): () => unknown {
  const router = new Router<number>();
  for (let i = 0; i < routes; i += 1) router.add(METHODS[i % METHODS.length]!, patternOf(i), i);
  return inBatches(requests(routes, 20_000), BATCH, ([method, path]) => router.match(method, path));
}

export const bench = defineBench<Subject>("rest-router", {
  workloads: [
    {
      id: "match-hot",
      rule: 13,
      what: "200 matches on 1,000 routes",
      maxRatio: 30,
      setup: (subject) => mixed(subject, 1_000),
    },
  ],
  growth: [
    {
      id: "route-growth",
      rule: 13,
      what: "a match, by the number of routes",
      sizes: [100, 1_000, 10_000],
      maxExcess: 0.4,
      setup: mixed,
    },
    {
      id: "depth-grows",
      rule: 13,
      what: "a match, by the number of parameters",
      sizes: [4, 8, 16],
      // The range is narrow, and only exponential growth is to be ruled out.
      maxExcess: 1.5,
      setup: ({ Router }, size) => {
        const router = new Router<number>();
        router.add("GET", Array.from({ length: size }, (_, i) => `/:p${i}`).join(""), 1);
        const paths = Array.from({ length: 2_000 }, (_, i) => `/${i}`.repeat(size));
        return inBatches(paths, 50, (path) => router.match("GET", path));
      },
    },
  ],
});
