/** A router that keeps a list and scores every route. */
import { equal, stringify } from "kata/harness";
import type { Match, Method, Router } from "../../../katas/apis/rest-router/stub.ts";

export const METHODS = "DELETE GET HEAD OPTIONS PATCH POST PUT".split(" ") as Method[];

const utf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/** The decoded segments, or undefined if the path is malformed. */
function segmentsOf(path: string): string[] | undefined {
  if (!path.startsWith("/") || /[?#]|%(?![0-9a-f]{2})/i.test(path)) return undefined;
  const segments = path.split("/").slice(1);
  try {
    return segments.map((segment) => segment.replaceAll(/(?:%..)+/g, decodeEscapes));
  } catch {
    return undefined;
  }
}

function decodeEscapes(escapes: string): string {
  const pairs = escapes.split("%").slice(1);
  return utf8.decode(new Uint8Array(pairs.map((pair) => Number.parseInt(pair, 16))));
}

/** The score has one letter per segment: "a" for static, "b" for a parameter, "c" for a wildcard. */
type Candidate = Record<"score" | "summary", string>;

/** Answers in words, which keeps counterexamples readable. */
export class NaiveRouter {
  readonly #routes: { method: Method; wanted: string[]; handler: unknown }[] = [];
  readonly #shapes = new Set<string>();

  add(method: Method, pattern: string, handler: unknown): void {
    const shape = `${method} ${shapeOf(pattern)}`;
    if (this.#shapes.has(shape)) throw new Error("the route is taken");
    this.#shapes.add(shape);
    this.#routes.push({ method, wanted: pattern.split("/").slice(1), handler });
  }

  match(method: Method, path: string): string {
    const segments = segmentsOf(path);
    if (segments === undefined) return "400";
    const found = this.#best(method, segments);
    if (found !== undefined) return found;
    const allow = METHODS.filter((other) => this.#best(other, segments) !== undefined);
    return allow.length === 0 ? "404" : `405, allow ${allow.join(", ")}`;
  }

  #best(method: Method, segments: string[]): string | undefined {
    const [best] = this.#routes
      .filter((route) => route.method === method)
      .flatMap(({ wanted, handler }) => candidate(wanted, handler, segments))
      .toSorted((a, b) => (a.score < b.score ? -1 : 1));
    if (best === undefined && method === "HEAD") return this.#best("GET", segments);
    return best?.summary;
  }
}

/** Whether rule 1 allows the pattern, if it is short enough. */
export function isPattern(text: string): boolean {
  const names: string[] = text.match(/(?<=\/[:*])[^/]*/g) ?? [];
  return (
    text.startsWith("/") &&
    !/\/\*[^/]*\//.test(text) &&
    names.every((name, i) => /^[A-Za-z_]\w*$/.test(name) && names.indexOf(name) === i)
  );
}

export function shapeOf(pattern: string): string {
  return pattern.replaceAll(/\/([:*])[^/]*/g, "/$1");
}

function candidate(wanted: string[], handler: unknown, segments: string[]): Candidate[] {
  const params: [string, string][] = [];
  let score = "";
  for (const [i, want] of wanted.entries()) {
    const segment = segments[i];
    if (segment === undefined) return [];
    const named = want.startsWith(":") || want.startsWith("*");
    if (named ? segment === "" : segment !== want) return [];
    score += want.startsWith(":") ? "b" : named ? "c" : "a";
    if (want.startsWith("*")) {
      params.push([want.slice(1), segments.slice(i).join("/")]);
      return [{ score, summary: found(handler, params) }];
    }
    if (named) params.push([want.slice(1), segment]);
  }
  return wanted.length === segments.length ? [{ score, summary: found(handler, params) }] : [];
}

function found(handler: unknown, params: readonly (readonly [string, unknown])[]): string {
  const sorted = params.toSorted(([a], [b]) => (a < b ? -1 : 1));
  const list = sorted.map(([name, value]) => ` ${name} = ${stringify(value)}`).join(",");
  return `found ${stringify(handler)}${list === "" ? "" : ` with${list}`}`;
}

/** A result in the model's words. A malformed one is printed as is. */
export function summarize(answer: Match<unknown>): string {
  if (answer.kind === "found" && typeof answer.params === "object") {
    const { params } = answer;
    return found(
      answer.handler,
      Object.keys(params).map((name) => [name, params[name]]),
    );
  }
  if (answer.kind === "not-found") return "404";
  if (answer.kind === "bad-request") return "400";
  if (answer.kind !== "method-not-allowed" || !Array.isArray(answer.allow))
    return stringify(answer);
  return `405, allow ${answer.allow.join(", ")}`;
}

export type Route = readonly [method: Method, pattern: string];

/** Each route's handler is its own method and pattern. */
export const modelOf = (routes: readonly Route[]): NaiveRouter => {
  const model = new NaiveRouter();
  for (const [method, pattern] of routes) model.add(method, pattern, `${method} ${pattern}`);
  return model;
};

export const compare = (
  router: Router<string>,
  model: NaiveRouter,
  path: string,
  all = METHODS,
): void => {
  for (const method of all) {
    const what = `match("${method}", ${stringify(path)})`;
    equal(summarize(router.match(method, path)), model.match(method, path), what);
  }
};
