import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { version } from "pyodide";
import { expect, test } from "vitest";
import { LICENSES, pythonNotices } from "./python-notices.ts";

const notices = pythonNotices(version);

test("the notices have every license in full", () => {
  for (const file of readdirSync(LICENSES))
    expect(notices.includes(readFileSync(join(LICENSES, file), "utf8")), file).toBe(true);
});

const wasm = readFileSync("node_modules/pyodide/pyodide.asm.wasm");

test.each([
  ["hiwire_new", "hiwire", "Mozilla Public License Version 2.0"],
  ["PyObject_Call", "CPython", "PYTHON SOFTWARE FOUNDATION LICENSE VERSION 2"],
  ["_ZNSt3__2", "libc++ ", "LLVM Exceptions to the Apache 2.0 License"],
  ["__cxa_throw", "libc++abi", "The libc++abi library is dual licensed"],
  ["__multi3", "compiler-rt", "The compiler_rt library is dual licensed"],
  ["strtod", "musl", "Rich Felker"],
  ["ffi_call", "libffi", "Anthony Green"],
  ["BZ2_bzCompress", "bzip2", "Julian R Seward"],
  ["mimalloc", "mimalloc", "Daan Leijen"],
])("the module has %s, so the notices have %s", (symbol, name, words) => {
  expect([wasm.includes(symbol), notices.includes(name), notices.includes(words)]).toEqual([
    true,
    true,
    true,
  ]);
});
