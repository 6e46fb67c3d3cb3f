import { expect, test } from "vitest";
import { gradeChanged, findingsAt } from "../../../fixtures/design-sheet.ts";

test.for([
  ["retries=5", "", ["ask-client-resends"]],
  ["retries=5", "fail=retry", []],
  ["retries=5", "fail=stop", ["dual-write"]],
  ["retries=0", "", ["dual-write"]],
] as const)("a write and a send before the reply, with %s [%s]", ([policy, stated, rules]) => {
  const post = `sequenceDiagram
    Client->>Gateway: post [${stated}]
    Gateway->>Tweet service: post
    Tweet service->>Tweets DB: write tweets [id=snowflake, key=caller, onConflict=continue]
    Tweet service->>Kafka: send
    Tweet service-->>Client: 201
    Kafka-)Fan-out: deliver [ack=after]
    Fan-out->>Follows DB: read follows
    Fan-out->>Feed cache: write feeds [except=largest]
    Kafka-)Indexer: deliver [ack=after]
    Indexer->>Search index: write index`;
  const changes = { boxes: `policy: ${policy}`, requests: { post } };
  const { design } = gradeChanged("twitter", changes, { skipsIncidents: true });
  expect(findingsAt(design!, "crash").map(({ rule }) => rule)).toEqual(rules);
});
