import Peer from "minisearch";
import type * as Stub from "../../../../../katas/databases/inverted-index/stub.ts";

export const note = "keeps terms in a radix tree for prefix and fuzzy search, and sorts all hits";

export class InvertedIndex {
  readonly #index = new Peer({ fields: ["text"] });

  add(id: string, text: string): void {
    this.#index.add({ id, text });
  }

  search(query: string, limit = 10): Stub.SearchHit[] {
    return this.#index.search(query).slice(0, limit);
  }
}
