/** For a template that ends the sentence itself, such as an error's `{why}.` */
export function withoutPeriod(sentences: string): string {
  return sentences.replace(/\.$/, "");
}
