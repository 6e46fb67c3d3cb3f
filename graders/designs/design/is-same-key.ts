/** `userID`, `user_id` and `user` are one key. */
export function isSameKey(a: string, b: string): boolean {
  const [first, second] = [a, b].map((key) =>
    key
      .toLowerCase()
      .replace(/[\s_-]/g, "")
      .replace(/(?<=.)id$/, ""),
  );
  return first === second;
}
