import type { Blueprint } from "../../calculate/blueprint.ts";
import { operation } from "../../model/expressions.ts";
import type { AccessNode, DeclaredName } from "../../model/listing.ts";
import type { OpenPoint } from "../../model/open-point.ts";
import type { Expr } from "../../model/statement.ts";
import { isSameName, nameWords } from "../../text/names.ts";
import { mapExpr } from "./map-expressions.ts";
import { nameKey } from "./program.ts";

/** The name of a parameter such as `?` or `$1`. */
const UNNAMED = /^\d*$/;

/** Where a name stands. */
export interface Use {
  readonly line: number;
  /** The table and the column that it is compared with or assigned to. */
  readonly table?: string | undefined;
  readonly column?: string | undefined;
  readonly isListItem?: boolean | undefined;
}

/**
 * The names that one request or job can use, as its lines are read from top to bottom. A name resolves exactly: to a
 * `let`, an input, or a value that was read, in that order.
 */
export class Names {
  /** The question about each expression that does not resolve. It is asked only if a run depends on that value. */
  readonly unresolved = new Map<Expr, OpenPoint>();
  /** The statements whose results are used, each with the names that are. */
  readonly used = new Map<AccessNode, Set<string>>();
  readonly newIds = new Set<string>();
  readonly usedInputs = new Set<string>();
  readonly #blueprint: Blueprint;
  readonly #request: string | undefined;
  readonly #inputs: readonly string[];
  readonly #locals = new Map<string, string>();
  readonly #read = new Map<string, { name: string; by: AccessNode }>();

  constructor(blueprint: Blueprint, request: string | undefined, inputs: readonly string[]) {
    this.#blueprint = blueprint;
    this.#request = request;
    this.#inputs = inputs;
  }

  /** Adds the names that a statement gives its results. */
  noteRead(by: AccessNode, names: readonly string[]): void {
    for (const name of [...names, "rows", "result"]) this.#read.set(nameKey(name), { name, by });
  }

  noteLocal(name: string): void {
    this.#locals.set(nameKey(name), name);
  }

  /** Whether the request uses this input, or gives a value of its own that name. */
  knows(input: string): boolean {
    return (
      this.usedInputs.has(input) ||
      this.#locals.has(nameKey(input)) ||
      this.#read.has(nameKey(input))
    );
  }

  inputNamed(name: string): string | undefined {
    return this.#inputs.find((it) => nameKey(it) === nameKey(name));
  }

  /** Resolves the names of a check, in which a bare name is first of all a value that was read. */
  inCheck(expr: Expr, line: number): Expr {
    return mapExpr(expr, (it, { isListItem }) => {
      if (it.kind === "param") return this.resolve(it.name, { line, isListItem });
      if (it.kind !== "column") return undefined;
      const isRead = !this.#locals.has(nameKey(it.name)) && this.#useRead(it.name) !== undefined;
      return isRead ? { kind: "column", name: it.name } : this.resolve(it.name, { line });
    });
  }

  /** Resolves a parameter. One without a name, such as `?` or `$1`, takes the name of its column. */
  resolve(written: string, use: Use): Expr {
    const found = UNNAMED.test(written) ? this.#findByColumn(use) : this.find(written);
    if (found !== undefined) return found;
    const unknown: Expr = { kind: "param", name: written };
    this.unresolved.set(unknown, this.askAbout(written, use));
    return unknown;
  }

  /** The question about a parameter that does not resolve. */
  askAbout(written: string, use: Use): OpenPoint {
    const { line, table, column } = use;
    const isUnnamed = UNNAMED.test(written);
    if (isUnnamed && column === undefined)
      return { rule: "state-the-condition", params: { lacks: "value" }, line };
    const params = { name: isUnnamed ? `${table}.${column}` : `:${written}`, ...this.#place() };
    return { rule: "ask-name", params, line, answers: this.#answers(written, use) };
  }

  /** Whether a value is a length of time in seconds: an interval, or an input such as `:holdTime`. */
  isDuration(value: Expr): boolean {
    const input = value.kind === "param" ? this.inputNamed(value.name) : undefined;
    const { inputs = {} } = this.#blueprint.task.scenarioSetup ?? {};
    return value.kind === "interval" || inputs[input ?? ""]?.formula !== undefined;
  }

  /** What a name stands for. Undefined if it is not declared, an input or a value that was read. */
  find(name: string, seen: readonly DeclaredName[] = []): Expr | undefined {
    const local = this.#locals.get(nameKey(name));
    if (local !== undefined) return { kind: "param", name: local };
    const given = this.findGiven(name, seen);
    const read = given === undefined && this.#hasValue(name) ? this.#useRead(name) : undefined;
    return read === undefined ? given : { kind: "param", name: read };
  }

  /** What a declared name or an input stands for. */
  findGiven(name: string, seen: readonly DeclaredName[] = []): Expr | undefined {
    const declared = this.#findDeclared(undefined, name, seen);
    const input = declared === undefined ? this.inputNamed(name) : undefined;
    if (input === undefined)
      return declared ?? (nameKey(name) === "now" ? { kind: "now" } : undefined);
    this.usedInputs.add(input);
    return { kind: "param", name: input };
  }

  /** A value that was read never fills an unnamed parameter: `SET status = ?` rarely means the old status. */
  #findByColumn({ table, column, isListItem }: Use): Expr | undefined {
    if (column === undefined) return undefined;
    const list = isListItem === true ? this.#listOf(column) : undefined;
    return this.#findDeclared(table, column, []) ?? this.findGiven(list ?? column);
  }

  #listOf(item: string): string | undefined {
    const { inputs = {} } = this.#blueprint.task.scenarioSetup ?? {};
    return this.#inputs.find((it) => nameKey(inputs[it]?.listOf ?? "") === nameKey(item));
  }

  /** A `let` counts only where all names in its value resolve. A job, for example, has no inputs. */
  #findDeclared(
    table: string | undefined,
    name: string,
    seen: readonly DeclaredName[],
  ): Expr | undefined {
    const declared = this.#blueprint.design.program?.setup.names.findLast(
      (it) => nameKey(it.name) === nameKey(name) && isSameName(it.table ?? "", table ?? ""),
    );
    if (declared === undefined || seen.includes(declared)) return undefined;
    if (declared.value === "new id") {
      const id = table === undefined ? declared.name : `${table}_${declared.name}`;
      this.newIds.add(id);
      return { kind: "param", name: id };
    }
    let isKnown = true;
    const value = mapExpr(declared.value, (it) => {
      if (it.kind !== "param" && it.kind !== "column") return undefined;
      const found = this.find(it.name, [...seen, declared]);
      isKnown &&= found !== undefined;
      return found ?? operation("row");
    });
    return isKnown ? value : undefined;
  }

  /** A write that returns nothing has no `result`, so in `SET status = {result}` that is a name of the user's own. */
  #hasValue(name: string): boolean {
    const statement =
      nameKey(name) === "result" ? this.#read.get("result")?.by.statement : undefined;
    if (statement?.kind !== "access" || statement.language === "redis") return true;
    return statement.effect === "read" || statement.returns !== undefined;
  }

  #useRead(name: string): string | undefined {
    const read = this.#read.get(nameKey(name));
    if (read !== undefined) this.used.set(read.by, new Set(this.used.get(read.by)).add(read.name));
    return read?.name;
  }

  #place(): { request?: string; inputs: readonly string[] } {
    return { ...(this.#request && { request: this.#request }), inputs: this.#inputs };
  }

  /** What an unknown name may stand for. Those that share a word with it or with its column come first. */
  #answers(written: string, { column = "", isListItem }: Use): string[] {
    const { inputs = {} } = this.#blueprint.task.scenarioSetup ?? {};
    const words = [written, column].flatMap(nameWords).filter((it) => it !== "id");
    const isAlike = (name: string): boolean => nameWords(name).some((it) => words.includes(it));
    const read = [...this.#read.values()]
      .map(({ name }) => name)
      .filter(
        (it) => it !== "rows" && it !== "result" && (this.#request === undefined || isAlike(it)),
      );
    const given = this.#inputs.filter(
      (it) => isListItem === true || inputs[it]?.listOf === undefined,
    );
    const names = [...new Set([...read, ...given])].toSorted(
      (a, b) => Number(isAlike(b)) - Number(isAlike(a)),
    );
    const deadlines = given
      .filter((it) => inputs[it]?.formula !== undefined)
      .map((it) => `now() + :${it}`);
    return [...names.map((it) => `:${it}`), ...deadlines, "new id"];
  }
}
