import { type MessagePart, parseMessage, printMessage } from "../../../../graders/designs/index.ts";

/* Edits of what a step says. A message has one part for each step of its transaction. */

/** Decodes Mermaid's escapes for `#` and `;`. */
export function unescaped(text: string): string {
  return text.replace(/#(35|59);/g, (_, code: string) => String.fromCharCode(Number(code)));
}

/** What a message does, without its attributes; or else its comment. */
export function gistOf(message: string): string {
  const { parts, comment } = parseMessage(message);
  return unescaped(parts.map(({ words }) => words).join(" + ") || comment);
}

/** Sets an attribute on one part of a message, or removes it if `value` is undefined. */
export function setAttribute(
  message: string,
  part: number,
  name: string,
  value: string | undefined,
): string {
  return changePart(message, part, ({ words, pairs }) => {
    const all = new Map(pairs);
    if (value === undefined) all.delete(name);
    else all.set(name, value);
    return [partOf(words, [...all])];
  });
}

/** Replaces or appends a part of a message. The part keeps its attributes only if its words are unchanged. */
export function setPart(message: string, part: number, words: string): string {
  return changePart(message, part, (old) => [
    words !== "" && words === old.words ? old : partOf(words, []),
  ]);
}

/** Builds a message part. An empty part keeps its `[]`, which marks a step without an operation. */
function partOf(words: string, pairs: NonNullable<MessagePart["pairs"]>): MessagePart {
  return { words, pairs: pairs.length > 0 || words === "" ? pairs : undefined };
}

function changePart(
  message: string,
  at: number,
  change: (part: MessagePart) => MessagePart[],
): string {
  const { parts, comment } = parseMessage(message);
  // In `write posts + outbox`, the second part must keep its operation when the first one changes.
  let operation = "";
  const whole = parts.map((part): MessagePart => {
    const isName = operation !== "" && /^(?!(?:send|relay|ack|commit)$)\w+$/.test(part.words);
    if (isName) return { ...part, words: operation + part.words };
    operation = /^(?:read|write|delete) /.exec(part.words)?.[0] ?? "";
    return part;
  });
  return printMessage({
    parts: whole.toSpliced(at, 1, ...change(whole[at] ?? partOf("", []))),
    comment,
  });
}
