import { existsSync, readFileSync } from "node:fs";
import { withLf } from "../../../../graders/files/index.ts";
import {
  declarationsOf,
  declaredActs,
  declaredBudgets,
  parseStatement,
} from "../../../../graders/katas/index.ts";
import type { Kata } from "../../../../graders/model/index.ts";
import { actList, budgetTable, replaceInterface, replacePart } from "./generated-parts.ts";

/** The table of budgets, with its heading if nothing else stands between the two. */
const BUDGETS = /(?:^## Budgets\s+)?<!-- budgets:begin[^]*?<!-- budgets:end -->\s*/m;

/** A statement with its generated parts up to date: the interface, and the table of budgets. */
export async function refreshStatement(page: string, kata: Kata): Promise<string> {
  const stub = withLf(readFileSync(kata.paths.stub, "utf8"));
  const declarations = declarationsOf(stub);
  if (!BUDGETS.test(page)) {
    const isCurrent = parseStatement(page).interface?.code.trim() === declarations.trim();
    // An older pack shows the whole stub, and must not go out of date with an upgrade.
    return isCurrent ? page : replaceInterface(page, stub);
  }
  const fresh = replaceInterface(page, declarations);
  if (kata.manifest.kind === "system")
    return replacePart(fresh, "budgets", actList(await declaredActs(kata)));
  if (!existsSync(kata.paths.bench)) return fresh.replace(BUDGETS, "");
  return replacePart(fresh, "budgets", budgetTable(await declaredBudgets(kata)));
}
