import { KataError } from "./kata-error.ts";

/**
 * Returns the choice that an option's value names. `"45"` names the number 45.
 * @throws KataError `bad-option`
 */
export function requireOneOf<T extends string | number>(
  command: string,
  option: string,
  value: string | number,
  choices: readonly T[],
): T {
  const found = choices.find((choice) => String(choice) === String(value));
  if (found === undefined) throw notOneOf(command, option, value, choices);
  return found;
}

/** The error of `requireOneOf`, for a caller that does its own lookup. */
export function notOneOf(
  command: string,
  option: string,
  value: string | number,
  choices: readonly (string | number)[],
): KataError {
  const why = `it must be one of ${choices.join(", ")}`;
  return new KataError("bad-option", { option, value: `"${value}"`, why, command });
}
