import type { Arrow, Branch, Listing, ListingNode } from "../../model/listing.ts";
import { PROVIDER_ACTIONS, type ProviderAction } from "../../model/run.ts";
import type { AppCheck } from "../../model/statement.ts";
import { checksAtEnd, parseCheck, parseTest } from "../../syntax/checks/parse-check.ts";
import { labelOf } from "../../syntax/drawing/block-labels.ts";
import type { Call } from "../../syntax/drawing/call.ts";
import type { Drawing } from "../../syntax/drawing/read-drawing.ts";
import type { ReadLabel } from "../../syntax/drawing/read-labels.ts";
import type { Frame } from "../../syntax/drawing/read-sequence.ts";
import type { Reading } from "../../syntax/reader/reading.ts";
import { splitLabel, type WrittenStatement } from "../../syntax/reader/split-label.ts";
import { frameAt } from "./timed-calls.ts";
import { statusesIn } from "../../syntax/drawing/statuses-in.ts";

/** A node, with the blocks around it that are not part of the tree yet. */
interface Entry {
  readonly node: ListingNode;
  readonly frames: readonly Frame[];
}

/** The labels for the outcome of a call. A run injects no such failure, so only the success is taken. */
const OUTCOME = String.raw`^(?:on |if )?(?:the )?(?:payment |charge |card |authorization |call )?(?:is |was )?`;
const SUCCESS = new RegExp(
  `${OUTCOME}(?:success(?:ful)?|succeed(?:s|ed)|ok|approved|authorized|paid)$`,
  "i",
);
const FAILURE = new RegExp(`${OUTCOME}(?:fail(?:s|ed)|declined|error)$`, "i");

export function readListing(
  { request, line, calls, notes }: Drawing["diagrams"][number],
  labels: ReadonlyMap<Call, ReadLabel>,
): Listing {
  const ofCalls = calls.flatMap((call) => {
    const { reading } = labels.get(call) as ReadLabel;
    // A phrase such as "after a failure" is a block around its step.
    const label = reading.timing.has("miss") ? "miss" : reading.timing.get("branch");
    const frames =
      label === undefined ? call.frames : [...call.frames, frameAt(call.line, "opt", label)];
    return nodesOfCall(call, reading).map((node) => ({ node, frames }));
  });
  const ofNotes = notes.flatMap(({ text, frames, ...note }): Entry[] => {
    const check = parseCheck(text) ?? checkInEnglish(text);
    return check === undefined ? [] : [{ node: { kind: "check", ...note, check }, frames }];
  });
  const entries = [...ofCalls, ...ofNotes].toSorted((a, b) => a.node.line - b.node.line);
  return { request, line, nodes: nested(entries) };
}

/** A note such as "409 if the room is gone". It cannot run, but it may be what keeps a run from failing. */
function checkInEnglish(text: string): AppCheck | undefined {
  const mayStop = /\b(?:stop|abort|reject|refuse|deny|roll(?:s|ed)? ?back|4[02]9)/i.test(text);
  const hasTest = /\b(?:if|unless|when|otherwise)\b/i.test(text);
  return mayStop && hasTest
    ? { action: "stop", when: { expr: { kind: "unknown", text }, text } }
    : undefined;
}

function nodesOfCall(call: Call, reading: Reading): ListingNode[] {
  const { line, from, to, text } = call;
  const arrow = { line, from: from.name, to: to.name };
  const { statements } = splitLabel(text);
  if (reading.parts.some(({ verb }) => verb === "call") && call.arrow !== "dotted")
    return [{ kind: "provider", ...arrow, action: actionIn(statements) }];
  const nodes = statements.flatMap((written, index) =>
    nodesOfStatement(arrow, reading, written, index),
  );
  const isReply = to.kind === "client" || call.arrow === "dotted";
  if (nodes.length > 0) return nodes;
  if (!isReply || !["logic", "proxy"].includes(from.capacity.role))
    return [{ kind: "message", ...arrow }];
  return [{ kind: "reply", ...arrow, statuses: statusesIn(text) }];
}

function nodesOfStatement(
  { line, from, to }: Arrow,
  { parts, controls }: Reading,
  { words, code }: WrittenStatement,
  part: number,
): ListingNode[] {
  const control = controls.find(({ index }) => index === part);
  const own = parts.filter(({ index, statement }) => index === part && statement !== undefined);
  const [first] = own;
  // A join has a part for each table, and a lock by name is read as an insert. Both run as they are written.
  const isRewritten =
    own.length > 1 ||
    (first?.statement?.kind === "access" &&
      first.statement.language === "sql" &&
      first.statement.key !== undefined);
  const statement = isRewritten ? code?.statement : first?.statement;
  const nodes: ListingNode[] = [];
  if (control !== undefined) nodes.push({ kind: "control", line, from, to, control });
  else if (first !== undefined && statement !== undefined && statement.kind !== "transaction") {
    const resultName =
      code && (/^(\w+) = /.exec(words) ?? / (?:->|→) :?(\p{L}\w*)(?:,|$)/u.exec(words))?.[1];
    const attributes = Object.fromEntries(first.attributes);
    nodes.push({
      kind: "access",
      line,
      from,
      to,
      part,
      statement,
      attributes,
      ...(resultName && { resultName }),
    });
  }
  const checks = nodes.length === 0 ? [] : checksAtEnd(words);
  return [...nodes, ...checks.map(({ check }) => ({ kind: "check", line, check }) as const)];
}

/** The action that a call's label names outside its comment, if it names exactly one. */
function actionIn(statements: readonly WrittenStatement[]): ProviderAction {
  const words = statements.flatMap((it) => it.words.toLowerCase().split(/\W+/));
  const [action, other] = PROVIDER_ACTIONS.filter((it) => words.includes(it));
  return action === undefined || other !== undefined ? "call" : action;
}

function nested(entries: readonly Entry[]): ListingNode[] {
  const groups = Map.groupBy(entries, (entry) => entry.frames[0]?.block ?? entry);
  return [...groups.values()].flatMap((group): ListingNode[] => {
    const first = group[0]?.frames[0];
    if (first === undefined) return group.map(({ node }) => node);
    // An empty branch still decides whether those below it run.
    const branches = framesUpTo(group.at(-1)?.frames[0]).map((frame) => {
      const own = group.filter(({ frames }) => frames[0]?.line === frame.line);
      return branchOf(frame, nested(own.map((it) => ({ ...it, frames: it.frames.slice(1) }))));
    });
    return [{ kind: "block", keyword: first.keyword, line: first.block, branches }];
  });
}

function framesUpTo(last: Frame | undefined): Frame[] {
  return last === undefined ? [] : [...framesUpTo(last.previous), last];
}

function branchOf(frame: Frame, nodes: readonly ListingNode[]): Branch {
  const label = frame.label.replace(/\s*(?:\/\/|\[\]).*/, "").trim();
  return { line: frame.line, label, test: testOf(frame, label), nodes };
}

function testOf(frame: Frame, label: string): Branch["test"] {
  const { keyword, branch } = frame;
  const isPlain =
    keyword === "loop" || keyword === "par" || (keyword === "critical" && branch === 0);
  const isElse = branch > 0 && /^(?:else|otherwise)?$/i.test(label);
  if (isPlain || isElse || SUCCESS.test(label) || /^(?:always\b|after \d)/i.test(label))
    return "always";
  const test = parseTest(label.replace(/^(?:if|on|when) /i, ""));
  if (test.expr.kind === "op") return test;
  const meaning = labelOf({ ...frame, keyword: "opt", firstLabel: "" }) ?? "";
  if (meaning === "miss" || meaning === "hit") return { ...parseTest(meaning), text: label };
  return FAILURE.test(label) || ["failure", "timeout", "rarely"].includes(meaning)
    ? "failure"
    : test;
}
