import type { Refusal } from "./operation.ts";
import type { WorkspaceEvent } from "./workspace.ts";

/* What the app and `kata open` send each other over their WebSocket. */

export type AppMessage =
  | {
      readonly kind: "call";
      readonly id: number;
      readonly operation: string;
      readonly input?: unknown;
    }
  | { readonly kind: "cancel"; readonly id: number };

/** The first message on a connection. */
export interface Welcome {
  readonly kind: "welcome";
  readonly name: string;
  readonly secret: string;
  /** Such as `files.read`. */
  readonly operations: readonly string[];
}

export type ServerMessage =
  | Welcome
  | { readonly kind: "event"; readonly event: WorkspaceEvent }
  | { readonly kind: "update" | "result"; readonly id: number; readonly value: unknown }
  | { readonly kind: "refusal"; readonly id: number; readonly refusal: Refusal };
