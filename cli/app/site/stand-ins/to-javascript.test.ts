import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { runInNewContext, Script } from "node:vm";
import { expect, test } from "vitest";
import { modulesIn } from "../../../../graders/katas/catalog/paths.ts";
import { PACKAGE_ROOT } from "../../../../graders/files/package-root.ts";
import { toJavaScript } from "./to-javascript.ts";

const run = (source: string) => {
  const exports = {};
  runInNewContext(toJavaScript("/a.ts", source).code, { exports });
  return exports;
};

test("every honest style becomes a script with the same lines, except a namespace with values", () => {
  const refused = modulesIn(join(PACKAGE_ROOT, "graders/fixtures/attempts/honest")).filter(
    (file) => {
      const source = readFileSync(file, "utf8");
      try {
        const { code } = toJavaScript(file, source);
        void new Script(`(async function () {${code}\n})`);
        return code.split("\n").length !== source.split("\n").length;
      } catch {
        return true;
      }
    },
  );
  expect(refused.map((file) => basename(file))).toEqual(["enums-and-namespaces.ts"]);
});

test("enums and parameter properties run, and imports of types are not loaded", () => {
  const source = `enum Side { Buy = 2, Sell }
    class Order { constructor(readonly side: Side) {} }
    export const { side } = new Order(Side.Sell);`;
  expect(run(source)).toEqual({ side: 3 });
  const imports = 'import { A } from "./a.ts"; import { b } from "./b.ts"; export const c: A = b;';
  expect(toJavaScript("/c.ts", imports).specifiers).toEqual(["./b.ts"]);
});

test("a namespace of types is fine, and one with values is refused by name", () => {
  expect(run("namespace N {\n  export type T = 1;\n}\nexport const a: N.T = 1;")).toEqual({ a: 1 });
  expect(() => run("namespace N { export const a = 1; }")).toThrow("namespace with values");
});
