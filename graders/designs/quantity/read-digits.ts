import type { QuantityNote } from "./quantity-notes.ts";
import { UnreadableError } from "./unreadable-error.ts";

/** Digits with any separators, then a fraction, an exponent or a power. */
export const DIGITS =
  /(\d{1,3}(?: \d{3})+(?!\d)(?:[.,]\d+)?|\d+(?:[.,'’_]\d+)*|\.\d+)(?: (\d{1,2})\/(\d{1,2})\b)?(?:[eE]([+-]?\d+))?(?: ?\^ ?(-?\d+(?:\.\d+)?)(?![\d.]| ?\^))?/y;

/**
 * The value of a match of {@link DIGITS}: `12,000`, `11,6`, `1.000.000`, `1'000`, `1 2/3`, `10^9`.
 * @throws UnreadableError
 */
export function readDigits(
  [, digits = "", numerator = "0", denominator = "1", exponent = "0", power = "1"]: RegExpExecArray,
  notes: QuantityNote[],
): number {
  const mantissa = withoutSeparators(digits.replace(/[ '’_]/g, ""), notes);
  return (
    (Number(`${mantissa}e${exponent}`) + Number(numerator) / Number(denominator)) ** Number(power)
  );
}

function withoutSeparators(digits: string, notes: QuantityNote[]): string {
  if (/^[1-9]\d{0,2}\.\d{3}$/.test(digits)) return pointOrThousands(digits, notes);
  if (/^\d*\.?\d+$/.test(digits)) return digits;
  // Commas as thousands separators, including Indian grouping: 1,00,000.
  if (/^[1-9]\d{0,2}(?:,\d{2,3})*,\d{3}(?:\.\d+)?$/.test(digits)) return digits.replaceAll(",", "");
  if (/^(?:\d+|[1-9]\d{0,2}(?:\.\d{3})+)(?:,\d+)?$/.test(digits)) {
    return digits.replaceAll(".", "").replace(",", ".");
  }
  throw new UnreadableError({ rule: "figure-bad-separators", params: { digits } });
}

/** Reads `18.615` as a decimal, with a note. Rejects `18.600`, whose point is likely a thousands separator. */
function pointOrThousands(digits: string, notes: QuantityNote[]): string {
  if (digits.endsWith("0"))
    throw new UnreadableError({ rule: "figure-ambiguous-point", params: { digits } });
  notes.push({ rule: "figure-read-as-decimal", params: { digits } });
  return digits;
}
