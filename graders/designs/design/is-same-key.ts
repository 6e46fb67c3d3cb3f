import { normalizeName } from "../text/names.ts";

/** `userID`, `user_id` and `user` are one key. */
export function isSameKey(a: string, b: string): boolean {
  const [first, second] = [a, b].map((key) => normalizeName(key).replace(/(?<=.)id$/, ""));
  return first === second;
}
