import { expect, test } from "vitest";
import { gradeChanged } from "../../fixtures/design-sheet.ts";

const INDEXED = "members(chatID pk, userID pk, index (userID))";
const COPIED = "members(chatID pk, userID pk)\nmembers_by_user(userID pk, chatID pk)";

test.for([
  ["Cassandra", INDEXED, ["read-of-all-shards"]],
  ["MySQL", INDEXED, ["read-of-all-shards"]],
  ["DynamoDB", INDEXED, []],
  ["Spanner", INDEXED, []],
  ["kv", INDEXED, []],
  ["Cassandra", COPIED, []],
  ["MySQL", "members(chatID pk, userID pk, global index (userID))", []],
] as const)("a user's chats in %s, partitioned by chat: %s", ([kind, members, rules]) => {
  const sync = `sequenceDiagram
    Recipient->>Load balancer: sync
    Load balancer->>API servers: sync
    API servers->>Chats DB: read members
    API servers->>Messages DB: read messages`;
  const { design } = gradeChanged(
    "whatsapp",
    {
      boxes: `| box | kind | machines | shards | copies | shard key |
        |---|---|---|---|---|---|
        | Chats DB | ${kind} | | 40 | 3 | chatID |`,
      dataModel: `messages(chatID partition key, seq sort key, clientMessageID unique, senderID, text)\n${members}`,
      requests: { sync },
      isUnsized: true,
    },
    { skipsIncidents: true },
  );
  expect(design!.isComputed).toBe(true);
  const faults = design!.checks.find(({ id }) => id === "shardKeys")?.faults ?? [];
  expect(faults.map(({ rule }) => rule)).toEqual(rules);
});
