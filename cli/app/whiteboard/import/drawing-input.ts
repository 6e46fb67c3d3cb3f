/** What the user has handed to the board. */
export type DrawingInput =
  | { readonly type: "pasted" | "typed"; readonly text: string }
  | { readonly type: "files"; readonly files: readonly File[] }
  /** The user has asked to import, and has yet to say what. */
  | { readonly type: "nothing" };

/** What a paste holds. Programs put a picture beside the text that they copy, and a file manager the file's name. */
export function pastedInput(clipboard: DataTransfer | null): DrawingInput | undefined {
  const text = clipboard?.getData("text/plain") ?? "";
  const files = [...(clipboard?.files ?? [])];
  const hasText = text.trim() !== "";
  if (files.some(({ type }) => !hasText || !type.startsWith("image/")))
    return { type: "files", files };
  return hasText ? { type: "pasted", text } : undefined;
}
