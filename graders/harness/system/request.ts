import type { Cause } from "./cause.ts";

/** One request of a client, with all its tries. */
export interface Request<Method extends string = string, Args = unknown, Result = unknown> {
  readonly method: Method;
  readonly args: Args;
  readonly startMs: number;
  /** When the answer came. Infinity without one, so "ended before" is false for a failed request. */
  readonly endMs: number;
  readonly isAnswered: boolean;
  /** Undefined without an answer. */
  readonly result: Result | undefined;
  readonly tries: number;
  /** The instance that answered. Its `diedAtMs` is Infinity unless it crashed later. */
  readonly by: { readonly name: string; readonly diedAtMs: number } | undefined;
}

/** The names of the methods that clients call. */
export type MethodOf<Service> = Exclude<
  keyof Service & string,
  "onMessage" | "onRecords" | "onWebhook"
>;
/** The one argument of a method. */
export type ArgsOf<Service, Method extends keyof Service> = Service[Method] extends (
  args: infer Args,
  ...more: never[]
) => unknown
  ? Args
  : never;
/** What a method resolves to. */
export type ResultOf<Service, Method extends keyof Service> = Service[Method] extends (
  ...args: never[]
) => infer Result
  ? Awaited<Result>
  : never;

/** A request to one of these methods of a service. */
export type RequestTo<Service, Method extends MethodOf<Service> = MethodOf<Service>> = {
  [Each in Method]: Request<Each, ArgsOf<Service, Each>, ResultOf<Service, Each>>;
}[Method];

/** How a client sends a request. */
export interface RequestOptions<Result = unknown> {
  /** The instance to ask first, from 0. By default, instances take turns. */
  readonly via?: number | undefined;
  /** How often the client sends the request before it gives up. By default, as the model says. */
  readonly tries?: number;
  /** The client does not mind if it is never answered. */
  readonly mayFail?: boolean;
  readonly onAnswer?: (result: Result) => void;
  /** Called when the client gives up. */
  readonly onFailure?: () => void;
}

/** A request as the simulator keeps it. */
export type LoggedRequest = { -readonly [Key in keyof Request]: Request[Key] } & {
  readonly cause: Cause;
  readonly index: number;
  readonly mayFail: boolean;
  readonly hasSocket: boolean;
  /** Why its last failed try failed. */
  problem: string | undefined;
};
