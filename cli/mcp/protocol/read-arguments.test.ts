import { expect, test } from "vitest";
import { errorText } from "../error-text.ts";
import type { Tool } from "../tool.ts";
import { COMPUTE } from "../tools/compute.ts";
import { DRAW } from "../tools/draw.ts";
import { LOOK_UP } from "../tools/look-up.ts";
import { NEXT_IN_PLAN } from "../tools/next-in-plan.ts";
import { NEXT_QUESTION } from "../tools/next-question.ts";
import { RECORD_TURN } from "../tools/record-turn.ts";
import { START_ROUND } from "../tools/start-round.ts";
import { TAKE_HINT } from "../tools/take-hint.ts";
import { readArguments } from "./read-arguments.ts";

const box = { name: "DB", quote: "a database" };
const drawing = (boxes: unknown) => ({ revision: "r1", boxes });
const turn = (text: unknown) => ({ speaker: "candidate", text });

test.for<[object, Tool, object]>([
  [{ wait_for_previous: true, task_progress: "- [ ] a", _meta: {} }, START_ROUND, {}],
  [{ system: null, level: "", minutes: "null" }, START_ROUND, {}],
  [{ Level: " Senior", minutes: "45.0" }, START_ROUND, { level: "senior", minutes: 45 }],
  [{ leave_open: "False" }, NEXT_QUESTION, { leaveOpen: false }],
  [{ leaveOpen: "true" }, NEXT_QUESTION, { leaveOpen: true }],
  [{ questions: '["a?", "b?"]' }, LOOK_UP, { questions: ["a?", "b?"] }],
  [{ questions: "Reads, or writes?" }, LOOK_UP, { questions: ["Reads, or writes?"] }],
  [
    { whatIf: '{"traffic_times":"2.5","deadBoxes":null}' },
    COMPUTE,
    { whatIf: { trafficTimes: 2.5 } },
  ],
  [{ whatIf: { trafficTimes: null } }, COMPUTE, {}],
  [
    drawing([JSON.stringify({ ...box, kind: "CDN", shards: null })]),
    DRAW,
    drawing([{ ...box, kind: "cdn" }]),
  ],
  [drawing({ ...box, copies: "3" }), DRAW, drawing([{ ...box, copies: 3 }])],
  [turn(400), RECORD_TURN, turn("400")],
  [turn("null"), RECORD_TURN, turn("null")],
  [turn('["a"]'), RECORD_TURN, turn('["a"]')],
])("%j is understood", ([sent, tool, input]) => {
  expect(readArguments(tool, sent)).toEqual({ input, warning: undefined });
});

test.for<[object, Tool, string]>([
  [{ sytem: "uber" }, START_ROUND, '"sytem".\nIts arguments are: system, level, minutes.'],
  [{ task: "uber" }, START_ROUND, 'no argument "task"'],
  [{ duration_minutes: 35 }, START_ROUND, 'no argument "duration_minutes"'],
  [{ level: "mid", LEVEL: "staff" }, START_ROUND, 'no argument "LEVEL"'],
  [{ slug: "lru-cache" }, TAKE_HINT, 'no argument "slug"'],
  [{ trafficTimes: 10 }, COMPUTE, 'no argument "trafficTimes"'],
  [drawing([{ ...box, standbys: 3 }]), DRAW, '"standbys"'],
  [{ minutes: "soon" }, START_ROUND, "at minutes"],
  [{ leaveOpen: "maybe" }, NEXT_QUESTION, "at leaveOpen"],
  [{ questions: '["a?", "b' }, LOOK_UP, "at questions"],
  [turn(null), RECORD_TURN, "at text"],
])("%j is refused", ([sent, tool, why]) => {
  expect(refusalOf(tool, sent)).toContain(why);
});

test("broken JSON is refused, even if every argument is optional", () => {
  expect(() => readArguments(START_ROUND, '{"level": "mi')).toThrow("not a JSON object");
});

test("any other key is ignored, and the model is told", () => {
  expect(readArguments(START_ROUND, { level: "mid", toolCallId: "c1" })).toEqual({
    input: { level: "mid" },
    warning:
      "start_round ignored these unknown arguments: toolCallId. Its arguments are: system, level, minutes.",
  });
  expect(readArguments(NEXT_IN_PLAN, { random_string: "x" }).warning).toContain(
    "takes no arguments",
  );
});

function refusalOf(tool: Tool, sent: object): string {
  try {
    readArguments(tool, sent);
    return "accepted";
  } catch (error) {
    return errorText(error);
  }
}
