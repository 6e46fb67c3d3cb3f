import { stringify, verbatim, type Verbatim } from "./violation.ts";

/** A method call as a step of a script. Failures show it as source code: `add("a", 2)`. */
export interface Call<Method extends string = string> extends Verbatim {
  readonly method: Method;
  readonly args: readonly unknown[];
  readonly isNew?: true;
}

type Receiver<Method extends string> = {
  readonly [name in Method]: (...args: never[]) => unknown;
};

/** The step `method(...args)`. */
export function call<Method extends string>(method: Method, ...args: unknown[]): Call<Method> {
  const text = `${method}(${args.map(stringify).join(", ")})`;
  return { ...verbatim(text), method, args };
}

/** The step `new Name(...args)`, on the exports of a subject. */
export function construct<Name extends string>(name: Name, ...args: unknown[]): Call<Name> {
  const made = call(name, ...args);
  return { ...made, ...verbatim(`new ${made.text}`), isNew: true };
}

/** A call that is made when the clock shows `atMs`. */
export interface TimedCall<Method extends string = string> extends Call<Method> {
  readonly atMs: number;
}

/** The step `method(...args)` at a given time. Failures show it as `at 120 ms: pick()`. */
export function callAt<Method extends string>(
  atMs: number,
  method: Method,
  ...args: unknown[]
): TimedCall<Method> {
  const made = call(method, ...args);
  return { ...made, ...verbatim(`at ${atMs} ms: ${made.text}`), atMs };
}

/** Makes the call on an object and returns the result. */
export function perform<Method extends string>(
  receiver: Receiver<Method>,
  { method, args, isNew }: Call<Method>,
): unknown {
  if (isNew === true) return Reflect.construct(receiver[method], args);
  return receiver[method](...(args as never[]));
}
