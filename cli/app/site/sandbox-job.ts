import type { ReferenceCosts, SpecJob } from "../../../graders/model/index.ts";

/** Measures a kata's budgets. `code.spec` is the bench. */
export interface BenchJob extends SpecJob {
  readonly bench: {
    readonly attempt: string;
    /** The reference's file, or its recorded costs in a pack for students. */
    readonly reference: string | ReferenceCosts;
    readonly isFirstLook: boolean;
  };
}

/** The interpreter, and an image of its memory after it has started. */
export interface PythonRuntime {
  readonly wasm: Uint8Array<ArrayBuffer>;
  readonly memory: Uint8Array;
}

/** What a sandbox's frame gets from its page. Only with `python` may it run WebAssembly. */
export interface SandboxStart {
  readonly script: Blob;
  readonly python: PythonRuntime | undefined;
}

/** Why a growth budget has no measurement, although the attempt did nothing wrong. */
export const TOO_BUSY = "the machine was too busy";

/** The channel is a private port, so its lines need no secret. */
export const LINE_PREFIX = "- ";

/** A line of the channel, printed text, or how long the worker has waited for its host in all. */
export type SandboxMessage = string | { readonly printed: string } | { readonly waitedMs: number };
