/** The chapter for questions that no kata covers, such as SQL versus NoSQL. */
export const JUDGMENT = "judgment";

/** The topic of a judgment card is the first word of its ID: `sql` in `judgment/sql-or-nosql`. */
export function topicOf({ id }: { readonly id: string }): string | undefined {
  return /^judgment\/([^-]+)/.exec(id)?.[1];
}
