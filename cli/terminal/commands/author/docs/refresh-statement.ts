import { readFileSync } from "node:fs";
import { withLf } from "../../../../../graders/files/index.ts";
import {
  declarationsOf,
  declaredActs,
  declaredBudgets,
} from "../../../../../graders/katas/index.ts";
import type { Kata } from "../../../../../graders/model/index.ts";
import { budgetTable, replaceInterface, replacePart } from "./generated-parts.ts";
import { actList } from "./system-parts.ts";

/** A statement with its generated parts up to date: the interface, and the table of budgets. */
export async function refreshStatement(page: string, kata: Kata): Promise<string> {
  const stub = withLf(readFileSync(kata.paths.stub, "utf8"));
  // An older pack shows the whole stub, and must not go out of date with an upgrade.
  if (!page.includes("<!-- budgets:begin")) return replaceInterface(page, stub);
  const table =
    kata.manifest.kind === "system"
      ? actList(await declaredActs(kata))
      : budgetTable(await declaredBudgets(kata));
  return replacePart(replaceInterface(page, declarationsOf(stub)), "budgets", table);
}
