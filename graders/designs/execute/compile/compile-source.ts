import type { Blueprint } from "../../calculate/blueprint.ts";
import {
  type AccessNode,
  type Arrow,
  type BlockNode,
  type Branch,
  flattened,
  type ListingNode,
} from "../../model/listing.ts";
import type { OpenPoint } from "../../model/open-point.ts";
import { PROVIDER_ACTIONS } from "../../model/run.ts";
import type { AppCheck, TransactionControl } from "../../model/statement.ts";
import { unsupportedIn } from "../tables/database.ts";
import { type Analysis, cannotRun, compileAccess } from "./compile-access.ts";
import {
  askAboutBranch,
  outcomeOf,
  pointsInBranch,
  pointsInTest,
  testsResultAfter,
  unclearBranch,
} from "./branches.ts";
import { withJoinedSteps } from "./joined-steps.ts";
import { ownerOf } from "./owners.ts";
import type { Doubt, Instruction, TestInstruction } from "./program.ts";
import { type Resolved, type ResolvedSource, rowNames } from "./resolve-source.ts";
import { hasUnusedResult, lackOf, needsWaiting, pointFor, type Selection } from "./select-steps.ts";
import { stepAt } from "./sources.ts";

export interface Context extends Analysis {
  readonly blueprint: Blueprint;
  readonly selection: Selection;
  /** Whether a scenario looks at what the provider has charged. */
  readonly observesMoney: boolean;
}

const QUEUED = { begin: "MULTI", commit: "EXEC", rollback: "DISCARD" } as const;

/** Compiles one request or job to instructions, and collects what keeps it from running. */
export class SourceCompiler {
  readonly code: Instruction[] = [];
  readonly points: OpenPoint[] = [];
  readonly doubts: Doubt[] = [];
  readonly #source: ResolvedSource;
  readonly #context: Context;
  readonly #owners = new Set<string>();
  /** The kind of the `critical` block around the current step. */
  #within: "transaction" | "script" | undefined;

  constructor(source: ResolvedSource, context: Context) {
    this.#source = source;
    this.#context = context;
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
      else if (node.kind === "provider") this.#addProvider(node);
      else if (isInBranch && outcomeOf(node) !== undefined)
        this.code.push({ op: "reply", isSuccess: outcomeOf(node) === true });
      const read = node.kind === "access" ? this.#selected(node) : undefined;
      if (read !== undefined && this.#needsRowLoop(read, rest))
        return this.#addRowLoop(read, rest, isInBranch);
    }
  }

  #selected(node: AccessNode): Resolved | undefined {
    const access = this.#source.accesses.get(node);
    return access && this.#context.selection.steps.has(access) ? access : undefined;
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
    if (this.#selected(node) === undefined) return;
    if (needsWaiting(this.#context.blueprint, this.#source, access))
      this.points.push(pointFor(access, "wait"));
    const owner =
      access.step &&
      !this.#owners.has(from) &&
      ownerOf(this.#context.blueprint, this.#source, access.step);
    if (owner) this.code.push(owner);
    this.#owners.add(from);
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

  #addProvider(node: ListingNode & { kind: "provider" }): void {
    const { line, from, to, action } = node;
    const step = stepAt(this.#source, node);
    if (step === undefined || step.attributes.key === "query") return;
    if (action === "call" && this.#context.observesMoney)
      this.points.push({
        rule: "ask-provider-action",
        params: { box: to },
        line,
        answers: PROVIDER_ACTIONS,
      });
    this.code.push({ op: "provider", line, from, to, action });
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
    // Leaving out a check can only let more calls through, so a pass without it is still certain.
    const [point] = pointsInTest(this.#source, when.expr, line);
    if (point !== undefined) return this.#doubt(point, "anything");
    const otherwise = this.code.length + 2;
    this.code.push(
      { op: "test", line, action, when, isNegated, otherwise, guardsWrite: false },
      { op: action },
    );
  }

  #addBlock(block: BlockNode): void {
    const { keyword, line, branches } = block;
    const names = this.#source.loops.get(line);
    const [body] = branches;
    if (body === undefined || !this.#matters([block], true)) return;
    if (keyword === "critical") this.#addCritical(body);
    else if (keyword === "loop" && names !== undefined) this.#addLoop(names, body.nodes, false);
    else if (keyword === "loop" || keyword === "par") for (const it of branches) this.add(it.nodes);
    else this.#addBranches(block);
  }

  /** Whether these nodes include one that can change what a caller observes. */
  #matters(nodes: readonly ListingNode[], countsReplies = false): boolean {
    return flattened(nodes).some((it) => {
      if (it.kind === "access")
        return (
          this.#selected(it) !== undefined || (countsReplies && it.statement.effect === "read")
        );
      if (it.kind === "provider") return this.#context.observesMoney;
      return it.kind === "reply" ? countsReplies : it.kind !== "block";
    });
  }

  #addCritical({ label, nodes, line }: Branch): void {
    const outer = this.#within;
    const steps = flattened(nodes).flatMap(
      (it) => (it.kind === "access" && this.#selected(it)) || [],
    );
    const boxes = new Map(steps.map(({ node }) => [node.to, node]));
    const isScript = /\b(?:script|lua)\b/i.test(label);
    const isTransaction = !isScript && /\b(?:transaction|txn?|serializable)\b/i.test(label);
    if (isScript && (boxes.size > 1 || steps.some(({ step }) => step?.to.kind === "sql")))
      this.points.push({ rule: "script-outside-one-cache", line });
    this.#within = isScript ? "script" : isTransaction ? "transaction" : outer;
    if (isScript) this.code.push({ op: "atomic", isOn: true });
    this.add(nodes);
    this.#within = outer;
    if (isScript) this.code.push({ op: "atomic", isOn: false });
    for (const { from, to, line: last } of isTransaction && outer === undefined
      ? boxes.values()
      : [])
      this.code.push({
        op: "control",
        line: last,
        from,
        to,
        control: { kind: "transaction", action: "commit" },
      });
  }

  #addBranches({ keyword, branches }: BlockNode): void {
    const points = branches.flatMap(({ test, line }) =>
      typeof test === "string" ? [] : pointsInBranch(this.#source, test, line),
    );
    if (points.length > 0) {
      if (this.#matters(branches.flatMap(({ nodes }) => nodes))) this.points.push(...points);
      return;
    }
    const jumps: number[] = [];
    for (const { test, nodes, line } of branches) {
      if (test === "failure") {
        if (this.#matters(nodes)) this.#doubt(askAboutBranch(line), "lost payment");
        continue;
      }
      const at = this.code.length;
      if (test !== "always") this.code.push({ op: "jump", to: at });
      this.add(nodes, true);
      const replies = nodes.flatMap((it) => outcomeOf(it) ?? []);
      if (replies.includes(false)) this.code.push({ op: "stop" });
      else if (keyword === "break" || (keyword === "opt" && replies.length > 0))
        this.code.push({ op: replies.length > 0 ? "finish" : "stop" });
      if (test === "always") break;
      jumps.push(this.code.push({ op: "jump", to: at }) - 1);
      const guardsWrite = flattened(nodes).some(
        (it) => it.kind === "access" && this.#selected(it)?.isWrite,
      );
      const instruction: TestInstruction = {
        op: "test",
        line,
        action: "branch",
        when: test,
        isNegated: false,
        otherwise: this.code.length,
        guardsWrite,
      };
      this.code[at] = instruction;
    }
    for (const at of jumps) this.code[at] = { op: "jump", to: this.code.length };
    const unclear = keyword === "break" ? undefined : unclearBranch(branches);
    if (unclear !== undefined) this.points.push({ rule: "ask-outcome", line: unclear.line });
  }

  /** In a job, the steps after a read run once for each row, unless the job draws that loop itself. */
  #needsRowLoop(read: Resolved, rest: readonly ListingNode[]): boolean {
    const used = this.#source.names.used.get(read.node);
    const hasLoop = flattened(rest).some(({ line }) => this.#source.loops.has(line));
    return this.#source.kind === "job" && !hasLoop && read.reads.some((it) => used?.has(it));
  }

  #addRowLoop(read: Resolved, rest: readonly ListingNode[], isInBranch: boolean): void {
    const commit = rest.findIndex((it) => it.kind === "control" && it.control.action === "commit");
    const end = commit === -1 || read.step?.transaction === undefined ? rest.length : commit;
    this.#addLoop(rowNames(read), rest.slice(0, end), isInBranch);
    this.add(rest.slice(end), isInBranch);
  }

  #addLoop(
    names: readonly { list: string; item: string }[],
    body: readonly ListingNode[],
    isInBranch: boolean,
  ): void {
    const at = this.code.push({ op: "next" }) - 1;
    this.add(body, isInBranch);
    this.code[at] = { op: "each", names, end: this.code.push({ op: "next" }) };
  }
}
