import { KataError } from "../../../graders/model/index.ts";

/** Returns a parser for an integer option. The parser throws KataError `bad-option`. */
export function integerFrom(
  command: string,
  option: string,
  { min, max }: { readonly min: number; readonly max: number },
): (value: string) => number {
  return (value) => {
    const number = /^[+-]?\d+$/.test(value) ? Number(value) : Number.NaN;
    if (number >= min && number <= max) return number;
    const why = `use an integer from ${min} to ${max}`;
    throw new KataError("bad-option", { option, value: `"${value}"`, why, command });
  };
}
