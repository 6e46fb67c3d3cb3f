import { type Call, perform } from "./calls.ts";
import { copyData } from "./laws/caller-data.ts";
import type { TableRow } from "./runner.ts";
import { equal, throws } from "./violation.ts";

/** Calls that must throw, keyed by error name: `RangeError: [call("add", "")]`. */
export interface Refusals<Receiver> {
  /**
   * Creates a fresh receiver for each call: an instance, or the exports for functions and
   * `construct`.
   */
  readonly given: () => Receiver;
  /** State that a refused call must leave unchanged. */
  readonly unchanged?: (receiver: Receiver) => unknown;
  readonly [error: `${string}Error`]: readonly Call<keyof NoInfer<Receiver> & string>[];
}

/** One call that must throw. */
export interface ThrowCase {
  /** The call as the candidate would write it: `new LruCache({ capacity: 0 })`. */
  readonly call: string;
  /** Accepted errors. They are compared by name, because the subject may define its own class. */
  readonly error: string | readonly string[];
  readonly run: () => unknown;
  /** State that the failing call must leave unchanged. */
  readonly unchanged?: () => unknown;
}

export function refusalRows<Receiver>(
  { given, unchanged, ...byError }: Refusals<Receiver>,
  judge: (refusal: ThrowCase) => void | Promise<void>,
): TableRow[] {
  return Object.entries(byError as Record<string, readonly Call[]>).flatMap(([error, calls]) =>
    calls.map((call) => ({
      input: call.text,
      run: () => {
        const receiver = given();
        // Calling a missing method throws a TypeError, which would be mistaken for a refusal.
        equal(
          typeof Reflect.get(Object(receiver) as object, call.method),
          "function",
          `typeof ${call.method}`,
        );
        return judge({
          call: call.text,
          error,
          run: () => perform(receiver as never, call),
          // Copied, because the subject may return its live state.
          unchanged: () => copyData(unchanged?.(receiver)),
        });
      },
    })),
  );
}

export function judgeThrow({ call, error, run, unchanged }: ThrowCase): void {
  const before = unchanged?.();
  throws(run, error, call);
  if (unchanged !== undefined) equal(unchanged(), before, `the state after ${call} threw`);
}
