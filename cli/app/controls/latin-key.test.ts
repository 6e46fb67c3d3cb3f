import { expect, test } from "vitest";
import { commandKey } from "./command-key.ts";
import { latinKey } from "./latin-key.ts";

test.for([
  ["AZERTY", "&", "Digit1", "1"],
  ["Czech", "š", "Digit3", "3"],
  ["Persian", "۲", "Digit2", "2"],
  ["Programmer Dvorak", "7", "Digit2", "7"],
  ["a number pad without Num Lock", "ArrowDown", "Numpad2", "arrowdown"],
  ["Russian with Caps Lock", "Г", "KeyU", "u"],
  ["Dvorak", "u", "KeyF", "u"],
])("on %s, %s at %s is the key %s", ([, key, code, meant]) => {
  expect(latinKey({ key, code } as KeyboardEvent)).toBe(meant);
});

test("Ctrl and ⌘ make a command, and AltGr does not", () => {
  const held: object[] = [
    { ctrlKey: true },
    { metaKey: true },
    { ctrlKey: true, altKey: true },
    {},
  ];
  const keys = held.map((it) => commandKey({ key: "ы", code: "KeyS", ...it } as KeyboardEvent));
  expect(keys).toEqual(["s", "s", undefined, undefined]);
});
