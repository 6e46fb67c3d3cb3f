import { expect, test } from "vitest";
import { withoutExamples } from "./drop-examples.ts";

test("removes the examples of messages, and nothing else", () => {
  const code = `[defineMessage({ word: "“é”", examples: [{ a: "]" }], skill: 1 }),
    defineMessage({ word: 2, examples: [] }), other({ examples: [3] })]`;
  expect(withoutExamples(code, "one.ts").replace(/\s+/g, " ")).toBe(
    '[defineMessage({ word: "“é”", skill: 1 }), defineMessage({ word: 2, }), other({ examples: [3] })]',
  );
});
