import { neighboringKeys } from "./hostile-keys.ts";
import {
  afterRestart,
  firstKeys,
  lookAt,
  type Move,
  moveOf,
  type Operation,
  type Recipe,
  scriptOf,
} from "./recipe.ts";
import { firstSetup } from "./setups.ts";
import type { CallScript } from "./step.ts";
import type { Domain } from "./domain.ts";

/** For scripts with `hostileKeys`: each write on two neighboring keys, with a look at both after each. */
export function neighborScripts(recipe: Recipe): CallScript<object>[] {
  const { hostileKeys, operations, writes, finish } = recipe;
  const keys = operations.flatMap(({ args = [] }) => args).filter(isStringKey);
  if (!hostileKeys || keys.length === 0) return [];
  const strictest = keys.find(({ mayBeEmpty }) => mayBeEmpty !== true) ?? keys[0]!;
  const hasOtherKeys = firstKeys(recipe).some((key) => typeof key !== "string");
  return neighboringKeys(strictest).flatMap((pair) => {
    const look = hasOtherKeys ? [] : lookAt(recipe, pair);
    const call = (write: Operation, first: number): Move[] => [
      callOn(write, pair, first),
      ...finish,
      ...look,
    ];
    const moves = writes.flatMap((write) => [...call(write, 0), ...call(write, 1)]);
    return scriptOf(recipe, firstSetup(recipe), [...moves, ...afterRestart(recipe, look)]);
  });
}

/** The call's keys take turns in the pair, and each turn stores another value, so that a mix-up shows. */
function callOn(write: Operation, pair: readonly string[], first: number): Move {
  let turn = first;
  return moveOf(write, (domain) => {
    if (isStringKey(domain)) return pair[turn++ % pair.length];
    return domain.role === "value" ? domain.usual.at(first % domain.usual.length) : domain.usual[0];
  });
}

function isStringKey({ role, usual }: Domain): boolean {
  return role === "key" && typeof usual[0] === "string";
}
