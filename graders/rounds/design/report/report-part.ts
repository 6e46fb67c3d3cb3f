/** A paragraph, a list or a table, as plain text: the terminal writes Markdown of it, and the page elements. */
export type Block =
  | string
  | { readonly items: readonly string[] }
  | { readonly head: readonly string[]; readonly rows: readonly (readonly string[])[] };

/** A part of the report of an interview. */
export interface ReportPart {
  readonly title: string;
  readonly blocks: readonly Block[];
}
