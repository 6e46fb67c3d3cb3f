import type { VariedHint } from "../../model/python-interface.ts";

/** The forms of each type, in the order of their turns. forms.py makes those that are not usual. */
const FORMS = {
  Awaitable: { usual: "coroutine", turns: ["Task", "Future", "coroutine"] },
  Sequence: { usual: "list", turns: ["list", "tuple"] },
  Iterable: { usual: "list", turns: ["list", "iterator", "tuple"] },
  Mapping: { usual: "dict", turns: ["dict", "mappingproxy"] },
} as const;

const NOTES: Readonly<Record<VariedHint, string>> = {
  Awaitable:
    "This input passes if every callback returns a coroutine. But an Awaitable may also be a Task or a Future, and a plain def may return it. Use await, inspect.isawaitable or asyncio.ensure_future, which take all three.",
  Sequence:
    "This input passes if every Sequence is a list. Here, one was a tuple. Call list() on it if you need a list.",
  Iterable:
    "This input passes if every Iterable is a list. Here, one was a tuple, or an iterator that can be read only once. Call list() on it first.",
  Mapping:
    "This input passes if every Mapping is a dict. Here, one was a read-only mapping. Call dict() on it if you need a dict.",
};

/** Picks the form in which Python gets a value, from what has happened in the run. So a replay gets the same. */
export class Variety {
  isOn = false;
  /** How many values of each type this run has passed. */
  readonly #counts = new Map<VariedHint, number>();
  #keptUsual: VariedHint | undefined;
  #hasVaried = false;

  beginRun(): void {
    this.#counts.clear();
  }

  varies(hint: VariedHint | undefined): hint is VariedHint {
    return this.isOn && hint !== undefined && hint !== this.#keptUsual;
  }

  /** @param size of a collection, so that the first one of a run does not always have the same form */
  pick(hint: VariedHint, size = 0): { form: string; isUsual: boolean } {
    const count = this.#counts.get(hint) ?? 0;
    this.#counts.set(hint, count + 1);
    this.#hasVaried = true;
    const { usual, turns } = FORMS[hint];
    const form = turns[(count + size) % turns.length]!;
    return { form, isUsual: form === usual };
  }

  /** Tells the user if an input fails only because of the forms of one type. */
  async blame(passes: () => Promise<boolean>): Promise<string | undefined> {
    if (!this.#hasVaried || (await passes())) return undefined;
    try {
      for (const hint of Array.from(this.#counts.keys())) {
        this.#keptUsual = hint;
        if (await passes()) return NOTES[hint];
      }
      return undefined;
    } finally {
      this.#keptUsual = undefined;
    }
  }
}
