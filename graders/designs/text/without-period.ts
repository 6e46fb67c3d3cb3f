/** Removes the final period, for templates that add their own, such as an error's `{why}.` */
export function withoutPeriod(sentences: string): string {
  return sentences.replace(/\.$/, "");
}
