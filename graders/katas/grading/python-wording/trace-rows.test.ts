import { expect, test } from "vitest";
import { label } from "../../../kit/sim/trace/label.ts";
import { OwnData } from "./own-data.ts";
import { PythonText } from "./python-text.ts";
import { clusterRow, systemRow } from "./trace-rows.ts";

const ROW = { at: 0, kind: "message", lane: "db", from: "i1" } as const;
const member = { name: "onMessage", type: "int" } as const;
const text = new PythonText({ formatVersion: 1, exports: [member], types: {} }, new OwnData(""));

test.each([
  ["write link:rpRzosLr if absent = {onMessage:  null, ok:  true}"],
  ['get null -> ["an array", true]'],
  ["get 12n -> [null]", "get 12n -> [None]"],
  ["write Error if absent -> false", "write Error if absent -> False"],
  ["onMessage({onMessage: null})", "on_message({onMessage: null})"],
])("a system's row %s keeps its data", (row, shown = row) => {
  expect(systemRow({ ...ROW, text: row }, text).text).toBe(shown);
});

test("a cluster's row changes only its constants", () => {
  const message = { type: "askVote", null: null, lastTerm: ["true", true, "a null, b", "NaN"] };
  expect(clusterRow({ ...ROW, text: label(message) }).text).toBe(
    'askVote(null None, lastTerm ["true", True, "a null, b", NaN])',
  );
  const stored = { name: "[null]", value: "null" };
  expect(clusterRow({ ...ROW, text: "stores [null] = null", stored })).toMatchObject({
    text: "stores [null] = None",
    stored: { name: "[null]", value: "None" },
  });
});
