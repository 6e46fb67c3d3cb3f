import type { Node } from "luaparse";
import { CannotRun } from "../../values/value.ts";
import { check } from "../check.ts";
import type { Keyspace } from "../keyspace.ts";
import type { LuaValue } from "./lua-value.ts";

declare module "luaparse" {
  interface Base<TType extends string> {
    /** Where the node starts and ends in the source. The parser's option `ranges` adds it. */
    range: [number, number];
  }
}

/** What the compiler knows at one place in a script. */
export interface Scope {
  readonly source: string;
  /** The visible variables, innermost last. Each has its index as its slot in the frame. */
  readonly names: string[];
}

/** One run of a script. A script has no functions of its own, so one list holds all its variables. */
export interface Frame {
  readonly keyspace: Keyspace;
  readonly slots: LuaValue[];
  stepsLeft: number;
}

export function spend(frame: Frame, steps: number): void {
  frame.stepsLeft -= steps;
  check(frame.stepsLeft >= 0);
}

/** The first line of a node's code. */
export function codeOf(node: Node, { source }: Scope): string {
  return source.slice(...node.range).replace(/\s*\n[^]*/, "");
}

export function unsupported(node: Node, scope: Scope): never {
  throw new CannotRun(codeOf(node, scope));
}
