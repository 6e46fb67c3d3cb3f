import { expect, test } from "vitest";
import { type Toy, toySheet, toySubject } from "../../../fixtures/toy-design.ts";
import { parseDesignFile } from "../../syntax/document/parse-worksheet.ts";
import { readDesign } from "../read-design.ts";

function read(toy: Toy) {
  const design = readDesign(toySubject(toy), parseDesignFile(toySheet(toy)));
  return { ...design, steps: design.paths[0]!.steps };
}

test.each([
  [
    "API-->>Client: 302, cached in the browser for 1 year",
    0,
    { attributes: { browser: "1 year" } },
  ],
  ["API-->>Client: 301", 0, { attributes: { browser: "forever" } }],
  ["API->>Worker: redirect, routed by key", 1, { attributes: { route: "by:key" } }],
  [
    "API-)Kafka: send\nKafka-)Worker: deliver clicks to every machine",
    2,
    { attributes: { route: "all" } },
  ],
  ["Client->>API: Poll every 2s", 0, { everySeconds: 2 }],
  ["API->>Worker: If any step fails, refund", 1, { branch: "rare" }],
  ["API->>Worker: log it (async)", 1, { isHandOff: true }],
  ["API->>Worker: log it after the reply", 1, { isBeforeReply: false }],
  ["opt after 10m\nAPI->>DB: write rows\nend", 1, { attributes: { after: "10m" } }],
  [
    "opt [] except for the biggest accounts\nAPI->>DB: write rows\nend",
    1,
    { attributes: { except: "largest" } },
  ],
  ["API->>DB: update rows where status = 'free'", 1, { attributes: { where: "status:free" } }],
])("%j is read", (put, at, expected) => {
  expect(read({ put }).steps[at]).toMatchObject(expected);
});

test.each([
  "API->>DB: write rows with a lock + upsert clicks",
  "API->>Worker: call with a timeout of 1s [] the rules",
  "API->>DB: INSERT INTO rows ON CONFLICT DO NOTHING",
  "API->>Worker: [after=10s]",
  "API-->>Client: 302",
])("%j gets no question and no remark", (put) => {
  expect(read({ put })).toMatchObject({ proposals: [], remarks: [] });
});

test.each([
  "API->>Worker: verify with retries",
  "API-)Kafka: send batch",
  "API-->>Client: 302, cache it forever please",
])("%j gets a question", (put) => {
  expect(read({ put }).proposals).toMatchObject([{ rule: "confirm-step" }]);
});

test.each([
  ["API->>Worker: read rows // a name", {}],
  ["loop once a month\nAPI->>DB: write rows\nend", {}],
])("%j raises nothing", (put, attributes) => {
  const { steps, proposals, problems } = read({ put });
  expect([proposals, problems, steps[1]?.attributes, steps[1]?.everySeconds]).toEqual([
    [],
    [],
    attributes,
    undefined,
  ]);
});

test("the writes between BEGIN and COMMIT are one transaction", () => {
  const put = ["BEGIN, INSERT INTO rows", "INSERT INTO clicks", "COMMIT", "INSERT INTO index"]
    .map((it) => `API->>DB: ${it}`)
    .join("\n");
  expect(
    read({ put })
      .steps.slice(1)
      .map(({ attributes }) => attributes.commit),
  ).toEqual([undefined, "together", "separate"]);
});

test("a step in parallel runs beside its caller's previous call", () => {
  const [, first, second] = read({
    put: "API->>DB: write rows\nAPI->>Redis: write rows, in parallel",
  }).steps;
  expect([first?.lanes[0]?.block, first?.lanes[0]?.isParallel]).toEqual([
    second?.lanes[0]?.block,
    true,
  ]);
  expect(first?.lanes[0]?.branch).not.toBe(second?.lanes[0]?.branch);
});

test("only the first step of a delayed block waits, and not the steps that follow from it", () => {
  const { steps } = read({ put: "opt after 10s\nAPI->>Worker: go\nWorker->>DB: write rows\nend" });
  expect(steps.map(({ attributes }) => attributes.after)).toEqual([undefined, "10s", undefined]);
});
