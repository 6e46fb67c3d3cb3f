import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { sheetWith } from "../../../fixtures/played-round.ts";
import { newSession } from "../../../fixtures/typed-session.ts";
import { gradeNow } from "../../../rounds/design/grade-round.ts";
import { loadSystem } from "../../authoring/open/load-system.ts";

const WHATSAPP = loadSystem(PACKAGE_ROOT, "whatsapp");
const ANSWER = sheetWith(WHATSAPP, "answer.md");
const REST = "sender_id, body, client_message_id unique";

/** The questions about partition keys, and the keys that were read from the tables. */
function judge(kind: string, cell: string, table = `messages(chat_id pk, seq pk, ${REST})`) {
  const sheet = ANSWER.replace(
    /^\| Messages DB \| kv \|.*/m,
    `| Messages DB | ${kind} | | 230 | 3 | ${cell} |`,
  ).replace(/^- messages\(.*/m, table);
  const { questions, assumptions } = gradeNow(newSession({}, WHATSAPP), sheet).design!;
  return {
    asked: questions.map(({ rule }) => rule).filter((it) => /(?:shard|partition)-key/.test(it)),
    read: assumptions.filter((it) => it.attribute === "partition").map(({ value }) => value),
  };
}

test.each([
  ["kv", `messages(chat_id partition key, seq sort key, ${REST})`, "chat_id"],
  ["kv", `messages(conversation_id pk, seq sk, ${REST})`, "conversation_id"],
  [
    "kv",
    `CREATE TABLE messages (chat_id, day, seq, ${REST}, PRIMARY KEY ((chat_id, day), seq));`,
    "chat_id + day",
  ],
  ["sql", `messages(id pk, chat_id, seq, ${REST}) partitioned by chat_id`, "chat_id"],
  ["kv", `messages(sender_id partition key, chat_id, seq, body)`, "sender_id"],
])("in a %s box, %s states the partition key", (kind, table, key) => {
  expect(judge(kind, "", table)).toEqual({ asked: [], read: [`messages by ${key}`] });
});

test("a primary key in SQL states no partition key", () => {
  expect(judge("sql", "")).toEqual({ asked: ["ask-partition-keys"], read: [] });
});

test.each(["by chatID", "a hash of chat_id", "(chatID, bucket)", "chatID + day", "senderID"])(
  "the key %j on the box is not asked for again, and overrides the table's",
  (cell) => expect(judge("kv", cell)).toEqual({ asked: [], read: [] }),
);

test.each(["color", "chatID + senderID", "ranges of chatID"])(
  "the key %j on the box is not guessed",
  (cell) => expect(judge("kv", cell).asked).toContain("confirm-shard-key"),
);
