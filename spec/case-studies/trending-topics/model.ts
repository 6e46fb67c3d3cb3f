/** The naive counter that `trending-topics` is compared with: it keeps every mention. */
import type * as Stub from "../../../katas/case-studies/trending-topics/stub.ts";

export function topicOf(raw: string): string | null {
  const text = raw.normalize("NFKC").trim().split(/\s+/).join(" ").toLowerCase();
  const topic = text.startsWith("#") ? text.slice(1).trim() : text;
  return topic !== "" && Array.from(topic).length <= 100 ? topic : null;
}

export class NaiveTrends {
  readonly #options: Stub.TrendingOptions;
  readonly #mentions: { topic: string; times: number; slot: number }[] = [];
  #slot = 0;

  constructor(options: Stub.TrendingOptions) {
    this.#options = options;
  }

  record(raw: string, times = 1): void {
    const topic = topicOf(raw);
    if (topic !== null) this.#mentions.push({ topic, times, slot: this.#now() });
  }

  countOf(raw: string): number {
    return this.#countsDuring(this.#now()).get(topicOf(raw) ?? "") ?? 0;
  }

  top(): Stub.Trend[] {
    const before = this.#countsDuring(this.#now() - 1);
    return [...this.#countsDuring(this.#now())]
      .map(([topic, count]) => ({ topic, count, previous: before.get(topic) ?? 0 }))
      .filter(({ count }) => count >= this.#options.minCount)
      .sort((a, b) => b.count - a.count || a.previous - b.previous || (a.topic < b.topic ? -1 : 1))
      .slice(0, this.#options.k);
  }

  #now(): number {
    const { clock, refreshMs } = this.#options;
    return (this.#slot = Math.max(this.#slot, Math.floor(clock.now() / refreshMs)));
  }

  #countsDuring(now: number): Map<string, number> {
    const first = now - this.#options.windowMs / this.#options.refreshMs;
    const counts = new Map<string, number>();
    for (const { topic, times, slot } of this.#mentions) {
      if (slot >= first && slot < now) counts.set(topic, (counts.get(topic) ?? 0) + times);
    }
    return counts;
  }
}
