import { runInNewContext } from "node:vm";
import { expect, test, vi } from "vitest";
import { selfUnpacking } from "./self-unpacking.ts";

test("a script comes back whole, from code that cannot end its script element", async () => {
  const script = 'console.log("</script><!-- 4 × 10 µs 試 🙂");\n';
  const code = selfUnpacking(script);
  expect(code).not.toMatch(/<[/!s]/i);
  const replaceWith = vi.fn<(element: object) => void>();
  const document = { createElement: () => ({}), querySelector: () => ({ replaceWith }) };
  const globals = { document, atob, Uint8Array, Blob, DecompressionStream, Response };
  await runInNewContext(`(async () => {${code}})()`, globals);
  expect(replaceWith).toHaveBeenCalledWith({ type: "module", textContent: script });
});
