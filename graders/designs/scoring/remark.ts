/** A comment on part of a worksheet. By itself, it costs no points. */
export interface Remark {
  /** 1-based line of the file. */
  readonly line: number;
  /** Row or slot. */
  readonly slot: string;
  readonly text: string;
}
