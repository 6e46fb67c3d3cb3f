import { expect, test } from "vitest";
import { inlinedNotices } from "./inlined-packages.ts";

test("inlined code gets its own copyright, and the terms of its license", () => {
  const sdk = inlinedNotices("@modelcontextprotocol/server", "", "").join("\n");
  expect(sdk).toMatch(/--- ajv,.*\s+Copyright.*Poberezkin\s+Permission is hereby granted/);
  expect(sdk).toMatch(/--- fast-uri,.*\s+Copyright.*Fastify team\s+Redistribution and use/);
  expect(inlinedNotices("@vitest/utils", "", "").join("\n")).toMatch(/Authors\s+Apache License/);
});

test.for([
  "//#region ../../node_modules/.pnpm/@a+b@1.0.0/node_modules/@a/b/index.js",
  "// node_modules/@a/b/lib/index.js",
])("the build stops at %s, unless the package credits it", (code) => {
  expect(() => inlinedNotices("host", "", code)).toThrow("host inlines @a/b.");
  expect(inlinedNotices("host", "## @a/b", code)).toEqual([]);
});
