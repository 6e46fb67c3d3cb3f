import { expect, test } from "vitest";
import type { Trace } from "../../../graders/model/trace.ts";
import { condenseTrace } from "./condense-trace.ts";

type Row = Trace["rows"][number];

const write = (at: number, key: string, lane = "n0"): Row => {
  const stored = { name: key, value: `v${at}` };
  return { at, lane, kind: "write", text: `stores ${key} = v${at}`, stored, keys: [key] };
};
const writes = (count: number, key: string): Row[] =>
  Array.from({ length: count }, (_, index) => write(100 + index, key));
const traceOf = (rows: Row[], faults: string[] = []): Trace => {
  return { setting: "", faults, lanes: ["n0", "n1"], rows, hidden: 0 };
};
const textsOf = ({ rows }: Trace): string[] => rows.map(({ text }) => text);

test("a trace that fits is unchanged", () => {
  const trace = traceOf(writes(20, "x"));
  expect(condenseTrace(trace, "")).toBe(trace);
});

test("keeps the failing key's writes, a delete with its cause, and a crash, however early", () => {
  const early: Row[] = [
    write(1, "x"),
    { at: 2, lane: "n0", kind: "message", text: "ack", from: "n1", sentAt: 1 },
    { at: 2, lane: "n0", kind: "write", text: "deletes hint", offPath: true, keys: ["x"] },
    { at: 3, lane: "n1", kind: "crash", text: "crashes", fault: true },
  ];
  const brief = condenseTrace(traceOf([...early, ...writes(60, "a")]), "a get of x is stale");
  expect(brief.rows).toHaveLength(20);
  expect(brief.rows.slice(0, 4)).toEqual(early);
  expect(brief.rows.at(-1)?.at).toBe(159);
});

test("leaves out a timer that ticks on, and writes that change nothing", () => {
  const asks: Row = { at: 1, lane: "n0", kind: "client", text: "asks post(id hi)", from: "c1" };
  const same = writes(60, "s").map((row) => ({ ...row, text: "stores s = []" }));
  const ticks = same.flatMap((row): Row[] => [
    { at: row.at, lane: "n0", kind: "timer", text: "timer t" },
    row,
  ]);
  const end: Row = { at: 200, lane: "", kind: "note", text: "the run ends" };
  const brief = condenseTrace(traceOf([asks, ...ticks, end]), "a post is lost");
  expect(textsOf(brief)).toEqual([asks.text, "timer t", "stores s = []", end.text]);
});

test("grows for the failing key, and says when even that is not enough", () => {
  expect(condenseTrace(traceOf(writes(28, "x")), "x").rows).toHaveLength(28);
  const texts = textsOf(condenseTrace(traceOf(writes(60, "x")), "x is v103"));
  expect(texts.slice(0, 2)).toEqual([
    "… 30 more rows about faults and writes did not fit",
    "stores x = v103",
  ]);
  expect(texts).toHaveLength(31);
});

test("replicas share a row, and a long one keeps its value in sight", () => {
  const text = `stores x = {${"padding 0, ".repeat(9)}value v7, missing [n1, n2]}`;
  const copies = ["n0", "n1"].map((lane) => ({ ...write(1, "x", lane), text }));
  expect(textsOf(condenseTrace(traceOf([...copies, ...writes(30, "y")]), "x"))[0]).toBe(
    "stores x = {padding 0, padding 0, pad… value v7, also n1",
  );
});

test("of many faults, those of single messages are counted", () => {
  const faults = [...Array<string>(90).fill("1st message n0 -> n1 lost"), "n0 crashes at 5 ms"];
  const brief = condenseTrace(traceOf(writes(1, "x"), faults), "");
  expect([brief.faults[0], brief.faults.at(-1)]).toEqual(["n0 crashes at 5 ms", "… and 84 more"]);
});

test("keeps the request that the failure cites, and its answer, however many writes follow", () => {
  const read: Row[] = [
    { at: 55, lane: "n0", kind: "client", text: "asks {op get}", from: "c1", sentAt: 50 },
    { at: 60, lane: "c1", kind: "client", text: "answers {ok true}", from: "n0", sentAt: 55 },
  ];
  const brief = condenseTrace(traceOf([...read, ...writes(60, "x")]), "the read of x (50 ms)");
  expect(textsOf(brief).slice(1, 3)).toEqual(["asks {op get}", "answers {ok true}"]);
});
