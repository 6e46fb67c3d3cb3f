const TERMS: readonly (readonly [RegExp, string])[] = [
  [
    /acknowledg/i,
    "To acknowledge a message is to say “I have it”, after which it is not sent again.",
  ],
  [/\bconsumer/i, "The consumer is the worker that takes messages from the queue."],
  [
    /inverted index/i,
    "An inverted index lists, for each word, the texts that contain it. A Search index keeps one.",
  ],
];

/** Explains the technical terms that a text uses, or is "". */
export function termsIn(text: string): string {
  return TERMS.flatMap(([term, meaning]) => (term.test(text) ? meaning : [])).join(" ");
}
