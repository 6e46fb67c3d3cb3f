import { dropsFalsy, lateAlias, optionsClash } from "./argument-mistakes.ts";
import { skipsSync, storesLate } from "./crash-mistakes.ts";
import { ages, breaksAfterFailure, staysDeleted, tires } from "./history-mistakes.ts";
import { cutsLongInput, forgetsAtSize, overflows } from "./size-mistakes.ts";
import type { StockMistake } from "./stock-mistake.ts";
import { normalizesText, rewritesText, trimsText } from "./text-mistakes.ts";

export const STOCK_MISTAKES: readonly StockMistake[] = [
  tires,
  forgetsAtSize,
  lateAlias,
  ages,
  cutsLongInput,
  dropsFalsy,
  optionsClash,
  overflows,
  staysDeleted,
  breaksAfterFailure,
  skipsSync,
  storesLate,
  rewritesText,
  trimsText,
  normalizesText,
];
