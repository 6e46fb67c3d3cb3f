import { afterEach, beforeEach, expect, test } from "vitest";
import { makeScratchFolder, removeScratchFolder } from "../../../graders/files/scratch-folder.ts";
import { sampleReport } from "../../../graders/fixtures/sample-report.ts";
import { findKata } from "../../../graders/katas/index.ts";
import type {
  BudgetResult,
  Context,
  GradeReport,
  PropertyResult,
} from "../../../graders/model/index.ts";
import { appendEvent, appendReport, readRecords } from "../../../graders/records/index.ts";
import { createContext } from "../../context.ts";
import { failureHintText } from "./failure-hint.ts";
import { takeHint } from "./take-hint.ts";

const SLUG = "bloom-filter";
let ctx: Context;
beforeEach(() => void (ctx = { ...createContext(process), cwd: makeScratchFolder("hints") }));
afterEach(() => removeScratchFolder(ctx.cwd));

function property(id: string, rule: number, actual?: string): PropertyResult {
  const result = {
    id,
    rules: [rule],
    rulesText: ["Its text."],
    worth: 1,
    points: 0,
    runs: 1,
    ms: 1,
    polish: false,
  };
  if (actual === undefined) return { ...result, outcome: "held" };
  return { ...result, outcome: "violated", failure: { what: 'has("a")', actual } };
}

let grades = 0;
function grade(changes: Partial<GradeReport>) {
  appendReport(ctx, ctx.cwd, sampleReport({ id: `${(grades += 1)}`, kata: SLUG, ...changes }));
}
const take = async () => takeHint(ctx, await findKata(ctx, SLUG));
const FALSE_NEGATIVE = [property("no-false-negatives", 1, "false"), property("error-rate", 4)];

test("each failure gets one hint, before the statement's hints", async () => {
  grade({ properties: FALSE_NEGATIVE });
  const first = await take();
  expect(first).toMatchObject({ hints: [], remaining: 3 });
  expect(first.onFailure).toContain("Ignores every `add` after the first 300.");
  expect(first.onFailure).not.toContain("any of its bits");
  expect(await take()).toMatchObject({ hints: [{ number: 1 }], remaining: 2 });
  grade({ properties: [property("error-rate", 4, "9")] });
  expect((await take()).onFailure).toContain("any of its bits");
  expect(await take()).toMatchObject({ hints: [{ number: 2 }] });
  expect(readRecords(ctx).of(SLUG)).toMatchObject({ hintLevel: 2, hintCount: 4 });
});

test("a budget that is exceeded gets a hint", async () => {
  const budget = {
    id: "memory",
    kind: "memory",
    what: "per key",
    rule: 9,
    limit: 1,
    outcome: "over",
  };
  grade({ budgets: [budget as BudgetResult] });
  expect((await take()).onFailure).toContain("a byte for each bit");
});

test("neither the stub nor an earlier attempt is a failure", async () => {
  grade({ properties: [property("sizing", 3, "threw Error: unimplemented: constructor")] });
  expect(await take()).toMatchObject({ hints: [{ number: 1 }] });
  grade({ properties: FALSE_NEGATIVE });
  appendEvent(ctx, ctx.cwd, { event: "started", kata: SLUG, at: ctx.now().toISOString() });
  expect(await take()).toMatchObject({ hints: [{ number: 2 }] });
});

test("mistakes about a method in the counterexample come first, and the rule stands in for none", () => {
  const [failed] = FALSE_NEGATIVE;
  const failure = {
    about: failed!.id,
    report: sampleReport({ properties: FALSE_NEGATIVE }),
    property: failed,
  };
  const mistakes = [
    { bug: "`union` drops keys.", killedBy: [failed!.id] },
    { bug: "`has` reads one word.", killedBy: [failed!.id] },
    { bug: "Fails what held.", killedBy: [failed!.id, "error-rate"] },
  ];
  expect(failureHintText(failure, mistakes)).toMatch(
    /\n\n- `has` reads one word.\n- `union` drops keys.$/,
  );
  expect(failureHintText(failure, [])).toContain("Rule 1: Its text.");
});
