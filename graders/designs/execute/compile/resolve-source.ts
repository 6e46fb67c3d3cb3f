import type { Blueprint } from "../../calculate/blueprint.ts";
import type { Step } from "../../model/design.ts";
import {
  type AccessNode,
  type BlockNode,
  type Branch,
  flattened,
  type ListingNode,
} from "../../model/listing.ts";
import type { Access, AppCheck, Condition, Expr } from "../../model/statement.ts";
import type { WrittenEntity } from "../../model/written-entity.ts";
import { isSameName } from "../../text/names.ts";
import { Names } from "./names.ts";
import { asStatement, namesRead, resolveAccess, resolveCommand } from "./resolve-access.ts";
import { type Source, stepAt } from "./sources.ts";
import { findTable } from "./tables.ts";

/** A data step whose names are resolved. */
export type Resolved = {
  readonly node: AccessNode;
  readonly step: Step | undefined;
  /** Identifies the table or the kind of key, with its box. */
  readonly data: string;
  readonly isWrite: boolean;
  /** The names of its results. */
  readonly reads: readonly string[];
} & (
  | {
      readonly kind: "statement";
      readonly statement: Access;
      readonly table: WrittenEntity | undefined;
    }
  | { readonly kind: "command"; readonly name: string; readonly args: readonly Expr[] }
);

/** A source whose checks and branches have resolved names. */
export interface ResolvedSource extends Source {
  readonly names: Names;
  readonly accesses: ReadonlyMap<AccessNode, Resolved>;
  /** For each `loop each …`: the lists that it goes through, and the names of their items. */
  readonly loops: ReadonlyMap<number, readonly { list: string; item: string }[]>;
}

export function resolveSource(blueprint: Blueprint, source: Source): ResolvedSource {
  const { inputs = {}, requests = {} } = blueprint.task.scenarioSetup ?? {};
  const { request } = source;
  const given = requests[request ?? ""]?.inputs ?? [];
  const names = new Names(blueprint, request, given);
  const accesses = new Map<AccessNode, Resolved>();
  const loops = new Map<number, { list: string; item: string }[]>();

  const test = (when: Condition, line: number): Condition => ({
    ...when,
    expr: names.inCheck(when.expr, line),
  });
  const resolveCheck = (check: AppCheck, line: number): AppCheck => {
    if (check.action === "go on") return check;
    if (check.action !== "let")
      return check.when ? { ...check, when: test(check.when, line) } : check;
    const value = names.inCheck(check.value, line);
    names.noteLocal(check.name);
    return { ...check, value };
  };
  const noteLoop = ({ line, branches: [body] }: BlockNode): void => {
    const item = /^(?:for )?(?:each|every|per) (\p{L}\w*)/iu.exec(body?.label ?? "")?.[1] ?? "";
    const list = given.find((it) =>
      [item, `${item}Id`].some((name) => isSameName(name, inputs[it]?.listOf ?? "-")),
    );
    const lastRead = [...accesses.values()].findLast(({ reads }) => reads.length > 0);
    if (list !== undefined) {
      names.usedInputs.add(list);
      loops.set(line, [{ list, item: inputs[list]?.listOf ?? "" }]);
    } else if (item !== "" && lastRead !== undefined) loops.set(line, rowNames(lastRead));
  };
  // A cache's miss changes no outcome, so nobody has to state the read above it.
  const onlyFillsCache = (node: ListingNode): boolean =>
    node.kind === "block" &&
    node.keyword !== "loop" &&
    node.keyword !== "critical" &&
    flattened([node]).every((it) => {
      const step = it.kind === "access" ? stepAt(source, it) : undefined;
      return (
        it.kind === "block" ||
        (step?.verb === "read" && step.attributes.guard !== "lock") ||
        (step?.to.kind === "cache" &&
          step.branch === "miss" &&
          step.attributes.guard === undefined &&
          step.isDelete !== true)
      );
    }) &&
    node.branches.some(({ test: it }) => typeof it !== "string");
  const resolveAll = (nodes: readonly ListingNode[]): ListingNode[] =>
    nodes.filter((it) => !onlyFillsCache(it)).map(resolveNode);
  const resolveBranch = (branch: Branch): Branch => ({
    ...branch,
    test: typeof branch.test === "string" ? branch.test : test(branch.test, branch.line),
    nodes: resolveAll(branch.nodes),
  });
  const resolveNode = (node: ListingNode): ListingNode => {
    if (node.kind === "check") return { ...node, check: resolveCheck(node.check, node.line) };
    if (node.kind === "block") {
      if (node.keyword === "loop") noteLoop(node);
      return { ...node, branches: node.branches.map(resolveBranch) };
    }
    if (node.kind !== "access") return node;
    const resolved = resolveStep(blueprint, node, stepAt(source, node), names);
    accesses.set(node, resolved);
    names.noteRead(node, [...resolved.reads, ...(node.resultName ? [node.resultName] : [])]);
    return node;
  };
  return { ...source, nodes: resolveAll(source.nodes), names, accesses, loops };
}

/** The names of a loop over the rows that a statement has read. */
export function rowNames({ reads }: Resolved): { list: string; item: string }[] {
  return reads.map((name) => ({ list: name, item: name }));
}

function resolveStep(
  blueprint: Blueprint,
  node: AccessNode,
  step: Step | undefined,
  names: Names,
): Resolved {
  const { statement: written, line, to } = node;
  const common = { node, step, isWrite: written.effect !== "read" };
  if (written.kind === "script" || written.language === "redis") {
    const { name, args } = resolveCommand(written, line, names);
    const fields = name === "HGET" || name === "HMGET" ? args.slice(1) : [];
    const reads = fields.map((it) => (it.kind === "const" ? String(it.value) : ""));
    return { ...common, kind: "command", name, args, reads, data: `${to}/${step?.name}` };
  }
  const table =
    findTable(blueprint, written.table) ??
    (written.table === "" ? undefined : findTable(blueprint, step?.name ?? ""));
  const named = { ...asStatement(written, node), table: table?.name ?? written.table };
  const statement = resolveAccess(blueprint, named, node, names);
  const isWrite = common.isWrite || step?.verb === "write";
  return {
    ...common,
    isWrite,
    kind: "statement",
    statement,
    table,
    reads: namesRead(statement, table),
    data: `${to}/${statement.table}`,
  };
}
