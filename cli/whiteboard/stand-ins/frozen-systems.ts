import type { System } from "../../../graders/worksheet/definition/system.ts";
import { PAGE } from "../page.ts";

/** For the module of this name, which reads a file. A page grades only its own system. */
export function keywordSystem(): System | undefined {
  return PAGE.keywordSystem;
}

export function format2System(): System | undefined {
  return PAGE.format2System;
}
