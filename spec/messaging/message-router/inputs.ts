/** Routes and messages over so few fields and values that they often match. */
import fc from "fast-check";
import { call, type Script, type Step, stringify, withSweep } from "kata/harness";
import type * as Stub from "../../../katas/messaging/message-router/stub.ts";

export interface Setup {
  readonly routes: readonly Stub.Route[];
}

function scriptOf(routes: Stub.Route[], messages: Stub.Message[]): Script<Setup, Step> {
  return {
    setup: { routes: routes.map(readable) },
    steps: messages.map((it) => call("route", it)),
  };
}

/** A counterexample shows the route in one short line. */
function readable(route: Stub.Route): Stub.Route {
  const format = (): string => {
    const when = route.when.map(({ op, path, value }) => `${path} ${op} ${stringify(value)}`);
    return `{${when.join(" and ") || "always"} -> ${route.to}${route.stop ? ", stop" : ""}}`;
  };
  return Object.defineProperty({ ...route }, fc.toStringMethod, { value: format });
}

function conditionsOn(paths: string[], values: readonly Stub.Scalar[]): Stub.Condition[] {
  return paths.flatMap((path): Stub.Condition[] => [
    ...values.map((value) => ({ op: "eq" as const, path, value })),
    ...[true, false].map((value) => ({ op: "exists" as const, path, value })),
    ...values.flatMap((value): Stub.Condition[] => {
      if (typeof value === "string") return [{ op: "prefix", path, value }];
      return typeof value === "number" ? [{ op: "gt", path, value }] : [];
    }),
  ]);
}

/**
 * Not `scripts`, which picks a setup from lists: no call changes a router, so it is the routes that
 * must be generated and shrunk.
 */
function routings(values: readonly Stub.Scalar[], maxRoutes: number) {
  const scalar = fc.constantFrom(...values);
  const inner = fc.record({ c: scalar }, { requiredKeys: [], noNullPrototype: true });
  const message = fc.record(
    { a: scalar, b: fc.oneof({ withCrossShrink: true }, scalar, inner) },
    { requiredKeys: [], noNullPrototype: true },
  );
  const route = fc.record(
    {
      when: fc.array(fc.constantFrom(...conditionsOn(["a", "b", "b.c"], values)), { maxLength: 2 }),
      to: fc.constantFrom("x", "y", "z", "v", "w"),
      stop: fc.constantFrom(false, false, true),
    },
    { requiredKeys: ["when", "to"], noNullPrototype: true },
  );
  return fc
    .tuple(
      fc.array(route, { maxLength: maxRoutes, size: "max" }),
      fc.array(message, { minLength: 1, maxLength: 8 }),
    )
    .map(([routes, messages]) => scriptOf(routes, messages));
}

/** Each condition alone, on each message. */
function eachCondition(conditions: Stub.Condition[], messages: Stub.Message[]) {
  const all = () => conditions.map((it) => scriptOf([{ when: [it], to: "x" }], messages));
  const pairs = fc.tuple(fc.constantFrom(...conditions), fc.constantFrom(...messages));
  const single = pairs.map(([it, message]) => scriptOf([{ when: [it], to: "x" }], [message]));
  return withSweep(single, all);
}

const LOOKALIKES = [
  1,
  "1",
  0,
  "",
  null,
  "null",
  true,
  "true",
  false,
  "ab",
  "Ab",
  "b",
  "a",
  -1,
  0.5,
];
const ODD_NAMES = ["constructor", "__proto__", "length", "a:b", "\ud800"];

export const mixed = routings([1, "1", null], 8);
export const crowded = routings([1, 2], 24);

export const singleConditions = eachCondition(
  [...conditionsOn(["a", "a.b"], LOOKALIKES), ...conditionsOn(["a.b.c"], [1])],
  [
    {},
    ...[...LOOKALIKES, {}].flatMap((it) => [{ a: it }, { a: { b: it } }]),
    { a: { b: { c: 1 } } },
  ],
);

export const oddNames = eachCondition(
  conditionsOn([...ODD_NAMES, ...ODD_NAMES.map((name) => `a.${name}`)], ["constructor", 1]),
  [{}, { a: {} }, { a: "x" }, ...ODD_NAMES.flatMap((it) => [{ [it]: 1 }, { [it]: it, a: it }])],
);
