import { followBrackets } from "../../text/brackets.ts";
import type { EntityDraft } from "./entity-draft.ts";

/**
 * The columns between an entity's brackets, on one or more lines: SQL, Prisma, TypeScript, JSON.
 */
export class Block {
  readonly #draft: EntityDraft | undefined;
  #depth = 1;
  /** DBML's `indexes { … }`. Whatever else is nested belongs to one column. */
  #isInIndexes = false;

  /** @param draft undefined for a block that is not an entity, such as an `enum` */
  constructor(draft: EntityDraft | undefined) {
    this.#draft = draft;
  }

  /** @returns whether the block continues after this line */
  read(code: string, comment: string): boolean {
    const isNested = this.#depth > 1;
    const { end, depth } = followBrackets(code, this.#depth);
    const inside = end === -1 ? code : code.slice(0, end);
    this.#depth = depth;
    if (/^indexes ?\{/i.test(code)) this.#isInIndexes = true;
    if (this.#isInIndexes)
      this.#draft?.addKeys(inside, /\bpk\b/.test(inside) ? "primary" : "other");
    else if (!isNested) this.#draft?.addColumns(inside);
    if (depth <= 1) this.#isInIndexes = false;
    if (end !== -1) this.#draft?.addKeys(`${code.slice(end + 1)} ${comment}`);
    else if (inside !== "") this.#draft?.markLast(comment);
    return end === -1;
  }
}
