const HEADER_BYTES = 8;
const SECTIONS = { exports: 7, data: 11, dataCount: 12 };

/**
 * A WebAssembly module without its initial data, which a saved memory replaces, and with only these
 * exports. Every export adds to the time that it takes to start an instance.
 */
export function stripWasm(wasm: Buffer, exports: readonly string[]): Buffer {
  const parts = [wasm.subarray(0, HEADER_BYTES)];
  for (let at = HEADER_BYTES; at < wasm.length;) {
    const id = wasm[at]!;
    const [size, start] = readNumber(wasm, at + 1);
    at = start + size;
    if (id === SECTIONS.data || id === SECTIONS.dataCount) continue;
    const whole = wasm.subarray(start, at);
    const body = id === SECTIONS.exports ? keepExports(whole, exports) : whole;
    parts.push(Buffer.from([id, ...writeNumber(body.length)]), body);
  }
  return Buffer.concat(parts);
}

function keepExports(section: Buffer, names: readonly string[]): Buffer {
  const entries = new Map<string, Buffer>();
  for (let [, at] = readNumber(section, 0); at < section.length;) {
    const [length, start] = readNumber(section, at);
    const [, end] = readNumber(section, start + length + 1);
    entries.set(section.toString("utf8", start, start + length), section.subarray(at, end));
    at = end;
  }
  const missing = names.filter((name) => !entries.has(name));
  if (missing.length > 0) throw new Error(`The module does not export ${missing.join(", ")}.`);
  return Buffer.concat([
    Buffer.from(writeNumber(names.length)),
    ...names.map((it) => entries.get(it)!),
  ]);
}

/** Numbers are in LEB128: seven bits a byte, lowest first. */
function readNumber(bytes: Buffer, at: number): [value: number, end: number] {
  const byte = bytes[at]!;
  if (byte < 128) return [byte, at + 1];
  const [rest, end] = readNumber(bytes, at + 1);
  return [byte - 128 + 128 * rest, end];
}

function writeNumber(value: number): number[] {
  return value < 128 ? [value] : [128 + (value % 128), ...writeNumber(value >>> 7)];
}
