import type { Node, Program } from "../../grading/run/static/syntax.ts";
import {
  ADDS,
  around,
  exported,
  first,
  type Insertion,
  methodsOf,
  nameOf,
  nodesIn,
  ownerOf,
  receiverOf,
  rootOf,
} from "./reference-source.ts";

/**
 * A bug that can be injected into any reference. It takes a long run, a large input, elapsed time or
 * a rude caller to expose.
 */
export interface StockMistake {
  readonly id: string;
  readonly bug: string;
  readonly fix: string;
  /** The reason to report if the reference has no place to inject it. */
  readonly needs: string;
  /** Helper code that the insertions call. */
  readonly prelude: string;
  /** The insertions for each variant. A spec must catch them all. */
  readonly plant: (program: Program) => Insertion[][];
  /** For a bug that a contract may allow: whether this rule forbids it. */
  readonly isForbiddenBy?: (rule: string) => boolean;
}

const tires: StockMistake = {
  id: "tires",
  bug: "after 300 calls on one instance, changes are ignored",
  fix: "Play one long script: once: [longScripts(scripts)].",
  needs: "no exported class of the reference changes any state",
  prelude: `const $calls = new WeakMap();
    const $count = (self) => $calls.set(self, ($calls.get(self) ?? 0) + 1);`,
  plant: (program) =>
    exported(program, "ClassDeclaration").flatMap((owner) => {
      const changes = nodesIn(owner, "MethodDefinition")
        .filter(({ kind }) => kind !== "constructor")
        .flatMap(changesIn)
        .flatMap((change) => around(change, "{ if (!($calls.get(this) > 300)) ", "}"));
      const counts = methodsOf(owner).flatMap(({ value }) => first(value, "$count(this);"));
      return changes.length === 0 ? [] : [[...counts, ...changes]];
    }),
};

const forgetsAtSize: StockMistake = {
  id: "forgets-at-size",
  bug: "beyond 256 elements, a collection loses its oldest",
  fix: "Fill the subject past each of edgeSizes(), and ask for what went in first.",
  needs: "the reference adds to no array, map or set",
  prelude: `const $capped = (it) => {
    if (Array.isArray(it) && it.length >= 256) it.shift();
    if ((it instanceof Map || it instanceof Set) && it.size >= 256) it.delete(it.keys().next().value);
    return it;
  };`,
  plant: (program) => [wrapReceivers(program, ADDS, "$capped")],
};

const lateAlias: StockMistake = {
  id: "late-alias",
  bug: "an argument of the constructor that is changed before the first call shows in the answers",
  fix: "Add check.rudeCaller.",
  needs: "no exported class of the reference is given anything",
  // Matches shared rule S2, or a sentence to the same effect.
  isForbiddenBy: (rule) =>
    rule.split(/[.;]/).some((part) => /\boptions\b/i.test(part) && /\b(chang|mutat)/i.test(part)),
  // If the arguments change before the first call, a twin built from them answers from then on.
  prelude: `const $given = new WeakMap();
    const $print = (it, depth = 0) => {
      if (typeof it !== "object" || it === null || ArrayBuffer.isView(it)) return String(it);
      const isData = Array.isArray(it) || depth < 2 || Object.values(it).every((part) => typeof part !== "function");
      return isData && depth < 5 && (Array.isArray(it) || (it.constructor ?? Object) === Object)
        ? Object.values(it).map((part) => $print(part, depth + 1)).join() : "";
    };
    const $twin = (self) => {
      const given = $given.get(self);
      if (given?.print !== undefined && given.print !== $print(given.args)) given.twin = new self.constructor(...given.args);
      if (given) given.print = undefined;
      return given?.twin;
    };`,
  plant: (program) =>
    exported(program, "ClassDeclaration").flatMap((owner) => {
      const ctor = nodesIn(owner, "MethodDefinition").find(
        ({ kind }) => kind === "constructor",
      )?.value;
      const forwards = methodsOf(owner).flatMap(({ key, kind, value }) =>
        first(
          value,
          `if ($twin(this)) return $twin(this).${nameOf(key)}${kind === "get" ? "" : "(...arguments)"};`,
        ),
      );
      if (!ctor?.body || ctor.params.length === 0 || forwards.length === 0) return [];
      const keep = ";$given.set(this, { args: [...arguments], print: $print([...arguments]) });";
      return [[[ctor.body.end - 1, keep], ...forwards]];
    }),
};

const ages: StockMistake = {
  id: "ages",
  bug: "its clock stops after 2 hours; a node ignores requests after 10 s",
  fix: "Let time pass: once: [hoursApart(scripts)], or afterPause(scenarios) in a cluster.",
  needs: "the reference reads no clock",
  prelude: `const $since = new WeakMap();
    const $stopping = (clock) => clock && ({ now() {
      const now = clock.now();
      if (!$since.has(clock)) $since.set(clock, now);
      return Math.min(now, $since.get(clock) + 7_200_000);
    } });
    let $isInside = false;
    const $sleepy = (create, ctx, ...rest) => {
      $isInside = true;
      const [node, since] = [create(ctx, ...rest), ctx.now()];
      const onRequest = node.onRequest?.bind(node);
      if (onRequest) node.onRequest = (...args) => ctx.now() - since > 10_000 ? undefined : onRequest(...args);
      return node;
    };`,
  plant(program) {
    const createNode = exported(program, "FunctionDeclaration").find(
      ({ id }) => nameOf(id) === "createNode",
    );
    const wrap = "if (!$isInside) return $sleepy(createNode, ...arguments); $isInside = false;";
    return [createNode ? first(createNode, wrap) : wrapReceivers(program, ["now"], "$stopping")];
  },
};

const cutsLongInput: StockMistake = {
  id: "cuts-long-input",
  bug: "everything past 128 KB of an argument is lost",
  fix: "Hand it long input, made from once: longTexts().",
  needs: "the reference takes no bytes",
  prelude: "const $cut = (it) => (it?.length > 131_072 ? it.slice(0, 131_072) : it);",
  plant: (program) => [
    [
      ...exported(program, "FunctionDeclaration"),
      ...exported(program, "ClassDeclaration")
        .flatMap(methodsOf)
        .map(({ value }) => value),
    ].flatMap((entry) =>
      entry.params
        .filter(isBytes)
        .map(nameOf)
        .flatMap((name) => first(entry, `${name} = $cut(${name});`)),
    ),
  ],
};

export const STOCK_MISTAKES: readonly StockMistake[] = [
  tires,
  forgetsAtSize,
  lateAlias,
  ages,
  cutsLongInput,
];

function wrapReceivers(program: Program, methods: readonly string[], wrapper: string): Insertion[] {
  return nodesIn(program, "CallExpression")
    .flatMap((call) => receiverOf(call, methods) ?? [])
    .flatMap((receiver) => around(receiver, `${wrapper}(`, ")"));
}

/** Statements that modify an object, unless the method itself created it. */
function changesIn(method: Node): Node[] {
  const fresh = nodesIn(method, "VariableDeclarator")
    .filter(({ init }) => /^(Array|Object|New)Expression$/.test(init?.type ?? ""))
    .map(({ id }) => nameOf(id));
  return nodesIn(method, "ExpressionStatement").filter(({ expression }) => {
    const changed = changedBy(expression);
    return changed !== undefined && !fresh.includes(nameOf(rootOf(changed)) || "this");
  });
}

function changedBy(expression: Node): Node | undefined {
  if (expression.type === "AssignmentExpression") return ownerOf(expression.left);
  if (expression.type === "UpdateExpression") return ownerOf(expression.argument);
  return receiverOf(expression, [...ADDS, "delete", "splice"]);
}

function isBytes(parameter: Node): boolean {
  const type =
    parameter.type === "Identifier" ? parameter.typeAnnotation?.typeAnnotation : undefined;
  return type?.type === "TSTypeReference" && nameOf(type.typeName) === "Uint8Array";
}
