const GLYPHS = { good: "✓", bad: "✗", warning: "!", part: "~", none: " " } as const;
/** Of one width, so that columns stay columns. */
const WORDS = { good: "ok  ", bad: "FAIL", warning: "note", part: "part", none: "    " } as const;

/** Whether the user wants words for marks and no bars: `--plain`, or KATA_PLAIN set to anything. */
export function isPlain(): boolean {
  return (process.env["KATA_PLAIN"] ?? "") !== "";
}

/** Turns words for marks on, for what this process still writes. */
export function usePlain(): void {
  process.env["KATA_PLAIN"] = "1";
}

/** Marks before a line: colour is never the only signal. */
export const MARKS: Readonly<Record<keyof typeof GLYPHS, string>> = {
  get good() {
    return marks().good;
  },
  get bad() {
    return marks().bad;
  },
  get warning() {
    return marks().warning;
  },
  get part() {
    return marks().part;
  },
  get none() {
    return marks().none;
  },
};

function marks(): typeof GLYPHS | typeof WORDS {
  return isPlain() ? WORDS : GLYPHS;
}
