import { expect, test } from "vitest";
import { fails, findingsIn } from "../../../fixtures/findings.ts";
import { judgeToy, type ToyCase } from "../../../fixtures/toy-design.ts";

const cached = (ttl: string, box = "Redis") =>
  `API->>${box}: read rows\nopt miss\nAPI->>DB: read rows\nAPI->>${box}: write rows [ttl=${ttl}]\nend`;
const tooShort = (ttlSeconds: number) => [
  fails("lifetime-too-short", { box: "Redis", ttlSeconds }),
];

test.each<ToyCase>([
  ["no time", { get: cached("0s") }, tooShort(0)],
  ["a second", { get: cached("1s") }, tooShort(1)],
  ["five seconds", { get: cached("5s") }, []],
  ["a second, of a hundred keys", { get: cached("1s"), rows: { hot: "100 * B" } }, []],
  [
    "a second, where five are allowed",
    { get: cached("1s"), rows: { fresh: { within: "5 * second" } } },
    [],
  ],
  ["a second, in a server's memory", { get: cached("1s", "API"), rows: { total: "TB" } }, []],
  [
    "a second, after a failure",
    { get: `API->>DB: read rows\nopt failure\n${cached("1s")}\nend` },
    [],
  ],
])("copies that last %s", (_, toy, expected) => {
  expect(findingsIn(judgeToy(toy), "request.get")).toMatchObject(expected);
});
