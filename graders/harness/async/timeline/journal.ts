/** Something that happened in one step of a timeline. */
export interface Effect {
  /** Who or what it happened to: `2nd get("a")`. */
  readonly about: string;
  /** `rejects with RangeError: too many` */
  readonly text: string;
  /** The part of the text that must be the same for subject and model. */
  readonly gist: string;
  readonly kind: EffectKind;
}

/** What a failure says if an effect is missing. In the order in which differences are reported. */
export const WITHOUT_EFFECT = {
  request: "is still pending",
  port: "does not start",
  order: "they do not start together",
  log: "does not happen",
  watch: "does not change",
} as const;
type EffectKind = keyof typeof WITHOUT_EFFECT;

/** Names and numbers what happens on one side of a timeline, and collects the effects of a step. */
export class Journal {
  /** Set while time passes, when the instant of an effect is worth showing. */
  showsTime = false;
  /** Errors that the timeline itself made, with what to call them. */
  readonly errors = new Map<unknown, string>();
  readonly #now: () => number;
  readonly #counts = new Map<string, number>();
  #effects = new Map<string, Effect>();
  #ticks = 0;

  constructor(now: () => number) {
    this.#now = now;
  }

  /** The next place in the order of all starts and ends. */
  tick(): number {
    return (this.#ticks += 1);
  }

  /** Names by source text, not by a running number, which would depend on the order within a step. */
  name(text: string): string {
    const count = (this.#counts.get(text) ?? 0) + 1;
    this.#counts.set(text, count);
    return count === 1 ? text : `${ordinal(count)} ${text}`;
  }

  note(kind: EffectKind, about: string, text: string, gist = text): void {
    const when = this.showsTime ? ` at ${this.#now()} ms` : "";
    const effect = { kind, about, text: text + when, gist: gist + when };
    const earlier = this.#effects.get(about);
    if (earlier !== undefined) {
      effect.text = `${earlier.text}, and again${when}`;
      effect.gist = `${earlier.gist}, and again${when}`;
    }
    this.#effects.set(about, effect);
  }

  /** The effects since the last call, by what they are about. */
  takeEffects(): ReadonlyMap<string, Effect> {
    const effects = this.#effects;
    this.#effects = new Map();
    return effects;
  }
}

function ordinal(count: number): string {
  const isTeen = Math.floor(count / 10) % 10 === 1;
  return count + ((isTeen ? undefined : [undefined, "st", "nd", "rd"][count % 10]) ?? "th");
}
