import type { Operation } from "../operation.ts";

export type Provider = "openai" | "anthropic" | "google" | "compatible";

/** The connection as the page sees it, which is without the key. */
export interface ConnectedModel {
  readonly provider: Provider;
  readonly address: string;
  readonly model: string;
}

export interface ConnectionApi {
  /** Null while no model is connected. It sends nothing. */
  readonly status: Operation<void, ConnectedModel | null>;
  readonly connect: Operation<ConnectedModel & { readonly key?: string | undefined }, void>;
}
