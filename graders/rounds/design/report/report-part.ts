/** A paragraph, a list or a table, as plain text: the terminal writes Markdown of it, and the page elements. */
export type Block =
  | string
  | { readonly items: readonly string[] }
  | { readonly head: readonly string[]; readonly rows: readonly (readonly string[])[] };

/** Callers choose parts by title, so the compiler checks them. */
export type PartTitle =
  | "What was found"
  | "Where the points come from"
  | "First and final design"
  | "Deep dive"
  | "Twist"
  | "Questions and answers"
  | "Your other notes and questions"
  | "What each drawn part rests on"
  | "Conversation"
  | "A model's opinion"
  | "Your friend's opinion"
  | "Time";

/** A part of the report of an interview, which is folded away below its first page. */
export interface ReportPart {
  readonly title: PartTitle;
  readonly blocks: readonly Block[];
}
