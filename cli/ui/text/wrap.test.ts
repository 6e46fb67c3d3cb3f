import { expect, test } from "vitest";
import { wrap } from "./wrap.ts";

test("breaks at spaces, keeps line breaks, and indents", () => {
  expect(wrap("one two three\nfour", 9, "- ", "  ")).toBe("- one two\n  three\n  four");
});

test("counts columns, and keeps a name whole", () => {
  expect(wrap("by 王小明 and 李华", 8)).toBe("by\n王小明\nand 李华");
});

test("wraps Chinese, but not inside a Latin word or before punctuation", () => {
  expect(wrap("缓存满了，就用LruCache删除最旧的键。", 8).split("\n")).toEqual([
    "缓存满",
    "了，就用",
    "LruCache",
    "删除最旧",
    "的键。",
  ]);
});

test.each([
  "attempts/lru-cache/lru-cache.ts",
  "作业/第一周，补交/王小明的答案.ts",
  String.raw`C:\作业\王小明的答案`,
  "王小明的第一份答案.ts",
  "Zoe\u0308/lru-cache.ts",
  "https://zh.wikipedia.org/wiki/缓存文件置换机制",
  "eyJzZWVkIjoyMDI2MDEwMX0",
])("never breaks or changes %s", (word) => {
  expect(wrap(`see ${word} now`, 10)).toBe(`see\n${word}\nnow`);
  expect(wrap(`请先打开这个：${word}。然后再试一次`, 10)).toContain(word);
});

test("wraps the Chinese around a path", () => {
  expect(wrap("请先打开这个：作业/答案.ts。然后再试一次", 8).split("\n")).toEqual([
    "请先打开",
    "这个：",
    "作业/答案.ts。",
    "然后再试",
    "一次",
  ]);
});

test("keeps the first two words of a command together, but not those of prose", () => {
  expect(wrap("Now run kata grade lru-cache", 12)).toBe("Now run\nkata grade\nlru-cache");
  expect(wrap("So this kata shows it", 12)).toBe("So this kata\nshows it");
});
