const FRAME = /^ {4}at (\S+) \((?:.*[\\/])?([^\\/\n]+\.py):(\d+):\d+\)$/gm;
const MAX_FRAMES = 4;
const MAX_LINE_LENGTH = 200;

/** The innermost frames of a stack as Python prints them, the most recent call last. */
export function tracebackOf(stack: string, source: string): string {
  const lines = source.split(/\r\n?|\n/);
  const frames = [...stack.matchAll(FRAME)].map(([, name, file, line]) => {
    const code = lines[Number(line) - 1]?.trim().slice(0, MAX_LINE_LENGTH) ?? "";
    return `File "${file}", line ${line}, in ${name}\n  ${code}`.trimEnd();
  });
  // A recursion repeats its frames.
  return [...new Set(frames)].slice(0, MAX_FRAMES).toReversed().join("\n");
}
