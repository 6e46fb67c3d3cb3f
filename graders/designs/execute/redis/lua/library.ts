import { check } from "../check.ts";
import { printDouble } from "../commands/arguments.ts";
import { DATA_COMMANDS, prepare } from "../commands/call.ts";
import { compareText, type Keyspace } from "../keyspace.ts";
import {
  asNumber,
  asTable,
  asText,
  fromResult,
  isTrue,
  sequenceOf,
  setField,
  toNumber,
  type LuaValue,
} from "./lua-value.ts";

const MAX_TEXT_LENGTH = 10_000;

type Operator = (left: LuaValue, right: LuaValue) => LuaValue;

const arithmetic =
  (calculate: (a: number, b: number) => number): Operator =>
  (left, right) =>
    calculate(asNumber(left), asNumber(right));

/** Lua does not convert for a comparison, so `ARGV[1] > 0` is an error. */
const comparison =
  (holds: (a: number, b: number) => boolean): Operator =>
  (left, right) => {
    if (typeof left === "string" && typeof right === "string")
      return holds(compareText(left, right), 0);
    check(typeof left === "number" && typeof right === "number");
    return holds(left, right);
  };

/** The binary operators. A unary one has its sign and then `x` as its name. */
export const OPERATORS: Readonly<Record<string, Operator>> = {
  "+": arithmetic((a, b) => a + b),
  "-": arithmetic((a, b) => a - b),
  "*": arithmetic((a, b) => a * b),
  "/": arithmetic((a, b) => a / b),
  "%": arithmetic((a, b) => a - Math.floor(a / b) * b),
  "^": arithmetic((a, b) => a ** b),
  "<": comparison((a, b) => a < b),
  "<=": comparison((a, b) => a <= b),
  ">": comparison((a, b) => a > b),
  ">=": comparison((a, b) => a >= b),
  "==": (left, right) => left === right,
  "~=": (left, right) => left !== right,
  "..": (left, right) => {
    const text = asText(left) + asText(right);
    check(text.length <= MAX_TEXT_LENGTH);
    return text;
  },
  "- x": (value) => -asNumber(value),
  "not x": (value) => !isTrue(value),
  "# x": (value) =>
    typeof value === "string" ? new TextEncoder().encode(value).length : sequenceOf(value).length,
};

type LuaFunction = (args: readonly LuaValue[], keyspace: Keyspace) => LuaValue[];

const unary =
  (apply: (value: LuaValue) => LuaValue): LuaFunction =>
  (args) => {
    check(args.length === 1);
    return [apply(args[0])];
  };

const extreme =
  (pick: (...numbers: number[]) => number): LuaFunction =>
  (args) => {
    const number = pick(...args.map(asNumber));
    check(args.length > 0 && !Number.isNaN(number));
    return [number];
  };

const callRedis: LuaFunction = (args, keyspace) => {
  const words = args.map((arg) => (typeof arg === "number" ? printDouble(arg) : asText(arg)));
  return [fromResult(prepare(DATA_COMMANDS, words)(keyspace))];
};

export const FUNCTIONS: ReadonlyMap<string, LuaFunction> = new Map(
  Object.entries<LuaFunction>({
    "redis.call": callRedis,
    "redis.pcall": callRedis,
    "redis.status_reply": unary((text) => {
      check(typeof text === "string");
      return fromResult({ ok: text });
    }),
    "redis.replicate_commands": () => [true],
    tonumber: unary(toNumber),
    tostring: unary((value) =>
      value === undefined || typeof value === "boolean" ? String(value ?? "nil") : asText(value),
    ),
    type: unary((value) =>
      value === undefined ? "nil" : (typeof value).replace("object", "table"),
    ),
    "math.min": extreme(Math.min),
    "math.max": extreme(Math.max),
    "math.floor": unary((value) => Math.floor(asNumber(value))),
    "math.ceil": unary((value) => Math.ceil(asNumber(value))),
    "math.abs": unary((value) => Math.abs(asNumber(value))),
    unpack: (args) => {
      check(args.length === 1);
      return sequenceOf(args[0]);
    },
    "table.insert": (args) => {
      check(args.length === 2);
      setField(asTable(args[0]), sequenceOf(args[0]).length + 1, args[1]);
      return [];
    },
  }),
);
