import { expect, test } from "vitest";
import { keywordSystem } from "../../frozen-systems.ts";
import { judgeDiagram } from "./judge-diagram.ts";
import { parseDiagram } from "./parse-diagram.ts";
import { requiredFlows } from "./required-flow.ts";

const FLOWS = requiredFlows(keywordSystem("twitter")!);
const judge = (text: string) => judgeDiagram(parseDiagram(text), FLOWS, () => false);
const STOCK =
  "C[Client] --> LB[Load balancer x2] --> S[Service x2] --> DB[(DB replicated)]\nS --> R[Redis cluster]";

test.each([
  [STOCK, { post: 0, readTimeline: 0 }],
  [STOCK.replace("(DB", "(Posts DB"), { post: 1, readTimeline: 0.5 }],
  [STOCK.replace("S --> R", "S -->|home timeline| R"), { post: 0.5, readTimeline: 1 }],
])("flows earn credit when their labels say what they do: %j", (text, credits) => {
  expect(Object.fromEntries(judge(text).flows.map(({ id, credit }) => [id, credit]))).toMatchObject(
    credits,
  );
});

test.each([
  ["X[App x3]", "service"],
  ["X[Ranking]", "service"],
  ["X[Envoy]", "load balancer"],
  ["X[ALB]", "load balancer"],
  ["X[Kong]", "gateway"],
  ["X[DynamoDB]", "database"],
  ["X[(Users)]", "database"],
  ["X[(S3)]:::db", "object store"],
  ["X[Thing]:::queue", "queue"],
  ["X[Kafka consumer x4]", "worker"],
  ["X[Chat server (Redis pub/sub)]", "service"],
  ["X[Payment gateway]", "external provider"],
  ["X[Rider app]", "client"],
])("behind a balancer, %s is a %s", (box, role) => {
  const { boxes } = judge(`classDef db fill:#f96\n${box} --> DB[(DB)]\nLB[Load balancer] --> X`);
  expect(boxes[0]?.role).toBe(role);
});

test.each([
  ["DB[(Tweets, Cassandra RF=3)]", []],
  ["DB[(Tweets, DynamoDB)]", []],
  ['DB@{ shape: procs, label: "Tweet DB" }', []],
  ["DB[(Tweets, Cassandra RF=1)]", ["Tweets, Cassandra RF=1"]],
])("single points with %s", (box, labels) => {
  const [post] = judge(`Client --> ALB --> S[Service x2] --> ${box}`).flows;
  expect(post).toMatchObject({ credit: 1, singlePoints: labels.map((label) => ({ label })) });
});
