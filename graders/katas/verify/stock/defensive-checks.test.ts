import { runInThisContext } from "node:vm";
import { transformSync } from "rolldown/utils";
import { expect, test } from "vitest";
import { parseModule } from "../../grading/run/static/parse-module.ts";
import type { Program } from "../../grading/run/static/syntax.ts";
import { refusesOddNames } from "./defensive-checks.ts";
import { insert } from "./reference-source.ts";

const SOURCE = `export class Chat {
  constructor({ roomIds = [] } = {}) {}
  post(userId: string, text: string) { return "posted" }
  send(message: { author: string; body: object }) { return "sent" }
}
export function createNode() { return { onRequest(request) { return "answered" } } }`;

const program = (await parseModule(SOURCE)) as Program;
const planted = refusesOddNames.prelude + insert(SOURCE, refusesOddNames.plant(program));
const { code } = transformSync("a.ts", planted.replaceAll("export ", ""));
const { Chat, createNode } = runInThisContext(`(() => { ${code}; return { Chat, createNode } })()`);

test("names are refused in parameters, lists, fields and requests", () => {
  expect(() => new Chat().post("", "hi")).toThrow('userId is ""');
  expect(() => new Chat().post("x".repeat(256), "hi")).toThrow("userId is very long");
  expect(() => new Chat({ roomIds: ["a", " "] })).toThrow('roomIds is " "');
  expect(() => new Chat().send({ author: "", body: {} })).toThrow('author is ""');
  expect(() => createNode().onRequest({ key: "" })).toThrow('key is ""');
});

test("what a name holds may be empty", () => {
  expect(new Chat().post("a", "")).toBe("posted");
  expect(new Chat().send({ author: "a", body: { id: "" } })).toBe("sent");
});
