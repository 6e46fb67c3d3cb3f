import type { Pointer } from "./c-api.ts";
import type { Machine } from "./machine.ts";

/* Strings cross as code points, not as UTF-8, so that lone surrogates survive. */

const FIRST_SURROGATE = 0xd800;
const CHUNK = 8_192;
const SHORT = 12;

/** A new `str`, which the caller owns. */
export function writeText(machine: Machine, text: string): Pointer {
  let max = 0;
  for (let i = 0; i < text.length; i += 1) max = Math.max(max, text.charCodeAt(i));
  const points = max < FIRST_SURROGATE ? undefined : Array.from(text, (it) => it.codePointAt(0)!);
  if (points !== undefined) max = points.reduce((a, b) => Math.max(a, b));
  const object = machine.c.PyUnicode_New((points ?? text).length, max);
  const width = max < 0x100 ? 1 : max < 0x1_0000 ? 2 : 4;
  const view = viewOf(machine, width);
  const start = machine.c.PyUnicode_DATA(object) / width;
  if (points !== undefined) view.set(points, start);
  else for (let i = 0; i < text.length; i += 1) view[start + i] = text.charCodeAt(i);
  return object;
}

export function readText(machine: Machine, object: Pointer): string {
  const width = machine.c.PyUnicode_KIND(object);
  const view = viewOf(machine, width);
  const start = machine.c.PyUnicode_DATA(object) / width;
  const end = start + machine.words[(object >> 2) + 2]!;
  const convert = width === 4 ? String.fromCodePoint : String.fromCharCode;
  let text = "";
  if (end - start <= SHORT) for (let at = start; at < end; at += 1) text += convert(view[at]!);
  else {
    for (let at = start; at < end; at += CHUNK)
      text += Reflect.apply(
        convert,
        undefined,
        view.subarray(at, Math.min(end, at + CHUNK)),
      ) as string;
  }
  return text;
}

function viewOf(machine: Machine, width: number): Uint8Array | Uint16Array | Uint32Array {
  return width === 1 ? machine.bytes : width === 2 ? machine.halves : machine.words;
}
