import type { Step } from "../../model/design.ts";
import { nodesOf } from "../../model/expressions.ts";
import {
  type AccessNode,
  type Arrow,
  type BlockNode,
  type Branch,
  type ListingNode,
} from "../../model/listing.ts";
import type { OpenPoint } from "../../model/open-point.ts";
import type { AppCheck, TransactionControl } from "../../model/statement.ts";
import { unsupportedIn } from "../tables/database.ts";
import { outcomeOf, pointsInTest, testsResultAfter } from "./branches.ts";
import { cannotRun, compileAccess, type Context } from "./compile-access.ts";
import { compileEffect } from "./compile-effect.ts";
import { withJoinedSteps } from "./joined-steps.ts";
import { isInSameCall, ownerOf } from "./owners.ts";
import {
  type Doubt,
  type Instruction,
  type LoopName,
  setsExpiry,
  type TestInstruction,
} from "./program.ts";
import { type Resolved, type ResolvedSource, rowNames } from "./resolve-source.ts";
import { rowLoopLength } from "./row-loops.ts";
import { hasUnusedResult, lackOf, needsWaiting, pointFor } from "./select-steps.ts";
import { kindOfCritical, reviewBlock, type Scope, stepsIn, takenBranches } from "./review-block.ts";

const QUEUED = { begin: "MULTI", commit: "EXEC", rollback: "DISCARD" } as const;

/** Compiles one request or job to instructions, and collects what keeps it from running. */
export class SourceCompiler {
  readonly code: Instruction[] = [];
  readonly points: OpenPoint[] = [];
  readonly doubts: Doubt[] = [];
  readonly #source: ResolvedSource;
  readonly #context: Scope;
  readonly #delays: readonly (Instruction & Arrow)[];
  /** For each owner so far: the last step that waits for it. */
  readonly #owners = new Map<string, Step>();
  /** The kind of the `critical` block around the current step. */
  #within: "transaction" | "script" | undefined;

  /** @param delays the instructions that start its delayed programs */
  constructor(source: ResolvedSource, context: Context, delays: readonly (Instruction & Arrow)[]) {
    this.#delays = delays;
    this.#source = source;
    this.#context = { ...context, source };
  }

  add(written: readonly ListingNode[], isInBranch = false): void {
    const joins = (node: AccessNode): boolean =>
      this.#selected(node) !== undefined && !this.#selected(node)?.step?.transaction;
    const nodes = this.#within === undefined ? withJoinedSteps(written, joins) : written;
    for (const [at, node] of nodes.entries()) {
      const rest = nodes.slice(at + 1);
      if (node.kind === "access") this.#addAccess(node, rest[0]);
      else if (node.kind === "block") this.#addBlock(node);
      else if (node.kind === "check") this.#addCheck(node.check, node.line);
      else if (node.kind === "control")
        this.#addControl(node, node.control, isInBranch ? [] : rest);
      else if (node.kind === "provider" || node.kind === "message") this.#addEffect(node);
      else if (isInBranch && outcomeOf(node) !== undefined)
        this.code.push({ op: "reply", isSuccess: outcomeOf(node) === true });
      const read = node.kind === "access" ? this.#selected(node) : undefined;
      const length = read && rowLoopLength(this.#source, read, rest);
      if (read === undefined || length === undefined) continue;
      this.#addLoop(rowNames(read, this.#source.names), rest.slice(0, length), isInBranch);
      return this.add(rest.slice(length), isInBranch);
    }
  }

  #selected(node: AccessNode): Resolved | undefined {
    return stepsIn(this.#context, [node])[0];
  }

  #doubt(point: OpenPoint, prevents: Doubt["prevents"]): void {
    const { request } = this.#source;
    this.doubts.push({ point, prevents, after: request === undefined ? [] : [request] });
  }

  #addAccess(node: AccessNode, next: ListingNode | undefined): void {
    const access = this.#source.accesses.get(node) as Resolved;
    const { line, from, to } = node;
    if (this.#context.selection.data.has(access.data) && hasUnusedResult(this.#source, access)) {
      const isVague = lackOf(this.#source, access) !== undefined;
      this.#doubt(
        isVague
          ? pointFor(access, "check")
          : { rule: "result-not-used", params: { box: from }, line },
        "anything",
      );
    }
    if (this.#selected(node) === undefined) {
      const isInTime = this.code.every((it) => it.op !== "effect" || it.effect === undefined);
      if (node.attributes.key !== undefined && isInTime)
        this.#doubt(pointFor(access, "values"), "failed retry");
      return;
    }
    if (needsWaiting(this.#context.blueprint, this.#source, access))
      this.points.push(pointFor(access, "wait"));
    if (access.step !== undefined) this.#addOwner(access.step);
    const { instruction, points } = compileAccess(this.#source, access, this.#context);
    this.points.push(...points);
    if (instruction === undefined) return;
    const { transaction } = access.step ?? {};
    // A lock in plain words lasts until the request ends, since words need not draw a transaction.
    const holdsLock =
      instruction.op === "statement" &&
      instruction.statement.language === "words" &&
      instruction.statement.lock;
    if (
      instruction.op === "statement" &&
      (transaction || holdsLock || this.#within === "transaction")
    ) {
      const { line: beginLine = line, ...settings } = transaction ?? {};
      this.#addTransactionControl(
        { line: beginLine, from, to },
        { kind: "transaction", action: "begin", ...settings },
      );
    }
    const goesOn = next?.kind === "check" && next.check.action === "go on";
    this.code.push(goesOn ? { ...instruction, onMiss: "go on" } : instruction);
  }

  /** An owner serves one call at a time, so others may get in between two calls of one request. */
  #addOwner(step: Step): void {
    for (const [box, earlier] of this.#owners)
      if (!isInSameCall(step, earlier)) this.code.push({ op: "release", box });
    const { wait, question } = ownerOf(this.#context.blueprint, this.#source, step);
    if (question !== undefined) this.#doubt(question, "anything");
    if (wait === undefined && step.to === step.from)
      this.points.push(
        question ?? {
          rule: "state-the-condition",
          params: { lacks: "machine", data: step.name },
          line: step.line,
        },
      );
    if (wait === undefined) return;
    this.code.push(wait);
    this.#owners.set(step.from.name, step);
  }

  /** Each statement begins its own transaction, so a written `BEGIN` adds nothing. */
  #addControl(
    { line, from, to }: Arrow,
    control: TransactionControl,
    later: readonly ListingNode[],
  ): void {
    const own = [...this.#source.accesses.values()].filter(
      ({ node }) => node.to === to && this.#selected(node),
    );
    const { action } = control;
    if (own.length === 0) return;
    // A `ROLLBACK` above the `COMMIT` has its condition in a comment, and the default stop does its work.
    if (
      action === "rollback" &&
      later.some((it) => it.kind === "control" && it.control.action === "commit")
    )
      return;
    if (own.every(({ kind }) => kind === "command") && action !== "set" && action !== "savepoint")
      this.code.push({
        op: "command",
        line,
        from,
        to,
        name: QUEUED[action],
        args: [],
        reads: [],
        onMiss: testsResultAfter(this.#source, line) ? "test" : "stop",
      });
    else if (action === "begin" || action === "set")
      this.points.push(...cannotRun(control.unknown ?? [], line));
    else this.#addTransactionControl({ line, from, to }, control);
  }

  #addTransactionControl(arrow: Arrow, control: TransactionControl): void {
    const schema = this.#context.schemas[arrow.to];
    if (schema !== undefined)
      this.points.push(...cannotRun(unsupportedIn(schema, control), arrow.line));
    this.code.push({ op: "control", ...arrow, control });
  }

  #addEffect(node: ListingNode & { kind: "provider" | "message" }): void {
    const { instruction, points, doubts } = compileEffect(this.#context, node, this.code);
    this.points.push(...points);
    for (const it of doubts) this.#doubt(it, "repeated effect");
    if (instruction !== undefined) this.code.push(instruction);
    this.code.push(...this.#delays.filter(({ line }) => line === node.line));
  }

  #addCheck(check: AppCheck, line: number): void {
    if (check.action === "let") {
      this.points.push(...pointsInTest(this.#source, check.value, line));
      this.code.push({ op: "let", line, name: check.name, value: check.value });
      return;
    }
    if (check.action === "go on" || check.when === undefined)
      return void this.code.push({ op: check.action });
    const { action, when, isNegated = false } = check;
    const points = pointsInTest(this.#source, when.expr, line);
    if (points.length > 0) {
      // A check of something else, such as a token, may stay out. One of a value that was read may stop every call.
      // One of a provider's answer never stops, since a provider always succeeds.
      if (nodesOf(when.expr).some(({ kind }) => kind === "column")) this.points.push(...points);
      else if (this.code.at(-1)?.op !== "effect")
        for (const it of points) this.#doubt(it, "anything");
      return;
    }
    const otherwise = this.code.length + 2;
    this.code.push(
      { op: "test", line, action, when, isNegated, otherwise, guardsWrite: false },
      { op: action },
    );
  }

  #addBlock(block: BlockNode): void {
    const { keyword, line, branches } = block;
    const { isSkipped, points = [], doubts = [] } = reviewBlock(this.#context, block);
    this.points.push(...points);
    for (const { point, prevents } of doubts) this.#doubt(point, prevents);
    const names = this.#source.loops.get(line);
    const [body] = branches;
    if (body === undefined || isSkipped === true) return;
    if (keyword === "critical") this.#addCritical(body);
    else if (keyword === "loop" && names !== undefined) this.#addLoop(names, body.nodes, false);
    else if (keyword === "loop" || keyword === "par") for (const it of branches) this.add(it.nodes);
    else this.#addBranches(block);
  }

  #addCritical(body: Branch): void {
    const outer = this.#within;
    const kind = kindOfCritical(body);
    this.#within = kind ?? outer;
    if (kind === "script") this.code.push({ op: "atomic", isOn: true });
    this.add(body.nodes);
    this.#within = outer;
    if (kind === "script") this.code.push({ op: "atomic", isOn: false });
    if (kind !== "transaction" || outer !== undefined) return;
    const control = { kind: "transaction", action: "commit" } as const;
    const boxes = new Map(stepsIn(this.#context, body.nodes).map(({ node }) => [node.to, node]));
    for (const { line, from, to } of boxes.values())
      this.code.push({ op: "control", line, from, to, control });
  }

  #addBranches(block: BlockNode): void {
    const { keyword } = block;
    const jumps: number[] = [];
    for (const { test, nodes, line } of takenBranches(block)) {
      const at = this.code.length;
      if (test !== "always") this.code.push({ op: "jump", to: at });
      this.add(nodes, true);
      const replies = nodes.flatMap((it) => outcomeOf(it) ?? []);
      if (replies.includes(false)) this.code.push({ op: "stop" });
      else if (keyword === "break" || (keyword === "opt" && replies.length > 0))
        this.code.push({ op: replies.length > 0 ? "finish" : "stop" });
      if (typeof test === "string") break;
      jumps.push(this.code.push({ op: "jump", to: at }) - 1);
      const writes = stepsIn(this.#context, nodes).some(
        (it) => it.isWrite && !(it.kind === "command" && setsExpiry(it.name)),
      );
      const instruction: TestInstruction = {
        op: "test",
        line,
        action: "branch",
        when: test,
        isNegated: false,
        otherwise: this.code.length,
        guardsWrite: writes && !replies.includes(false),
      };
      this.code[at] = instruction;
    }
    for (const at of jumps) this.code[at] = { op: "jump", to: this.code.length };
  }

  #addLoop(names: readonly LoopName[], body: readonly ListingNode[], isInBranch: boolean): void {
    const at = this.code.push({ op: "next" }) - 1;
    this.add(body, isInBranch);
    this.code[at] = { op: "each", names, end: this.code.push({ op: "next" }) };
  }
}
