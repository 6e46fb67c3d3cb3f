import { type Call, perform } from "./calls.ts";
import { copyData } from "./laws/caller-data.ts";
import type { TableRow } from "./runner.ts";
import { equal, throws } from "./violation.ts";

/** Calls that must throw, under the name of their error: `RangeError: [call("add", "")]`. */
export interface Refusals<Receiver> {
  /** What each call is made on, afresh: an instance, or the exports for functions and `construct`. */
  readonly given: () => Receiver;
  /** State that a refused call must leave as it was. */
  readonly unchanged?: (receiver: Receiver) => unknown;
  readonly [error: `${string}Error`]: readonly Call<keyof NoInfer<Receiver> & string>[];
}

/** One call that must throw. */
export interface ThrowCase {
  /** The call as the candidate would write it: `new LruCache({ capacity: 0 })`. */
  readonly call: string;
  /** Accepted error names: compared by name, as the subject may bring its own class. */
  readonly error: string | readonly string[];
  readonly run: () => unknown;
  /** State that the failing call must leave as it was. */
  readonly unchanged?: () => unknown;
}

export function refusalRows<Receiver>({
  given,
  unchanged,
  ...byError
}: Refusals<Receiver>): TableRow[] {
  return Object.entries(byError as Record<string, readonly Call[]>).flatMap(([error, calls]) =>
    calls.map((call) => ({
      input: call.text,
      run: () => {
        const receiver = given();
        // Calling what is not there throws a TypeError, which would pass for a refusal.
        equal(
          typeof Reflect.get(Object(receiver) as object, call.method),
          "function",
          `typeof ${call.method}`,
        );
        judgeThrow({
          call: call.text,
          error,
          run: () => perform(receiver as never, call),
          // A copy: the state may be handed out live.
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
