import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { readIndex } from "../../katas/catalog/read-index.ts";
import { chooseNext } from "./next-kata.ts";

const NO_WORK = { all: [], of: () => ({ state: "new", isSolved: false }) } as unknown as Parameters<
  typeof chooseNext
>[1];

test("a kata in the user's language comes before an easier one, while there is any", async () => {
  const base = (await readIndex({ root: PACKAGE_ROOT })).find(({ python }) => !python)!;
  const easy = { ...base, slug: "easy", difficulty: 1 } as const;
  const hard = { ...base, slug: "hard", difficulty: 4, python: true } as const;
  expect(chooseNext([easy, hard], NO_WORK, "typescript")?.slug).toBe("easy");
  expect(chooseNext([easy, hard], NO_WORK, "python")?.slug).toBe("hard");
  expect(chooseNext([easy], NO_WORK, "python")?.slug).toBe("easy");
});
