/** Host globals that an attempt may use. Clocks, timers and randomness are passed in. */

interface Console {
  assert(condition?: unknown, ...data: unknown[]): void;
  debug(...data: unknown[]): void;
  error(...data: unknown[]): void;
  info(...data: unknown[]): void;
  log(...data: unknown[]): void;
  table(data: unknown): void;
  trace(...data: unknown[]): void;
  warn(...data: unknown[]): void;
}
declare var console: Console;

interface TextEncoder {
  readonly encoding: string;
  encode(text?: string): Uint8Array<ArrayBuffer>;
  encodeInto(text: string, into: Uint8Array): { read: number; written: number };
}
declare var TextEncoder: { prototype: TextEncoder; new (): TextEncoder };

interface TextDecoder {
  readonly encoding: string;
  readonly fatal: boolean;
  readonly ignoreBOM: boolean;
  decode(bytes?: ArrayBuffer | ArrayBufferView, options?: { stream?: boolean }): string;
}
declare var TextDecoder: {
  prototype: TextDecoder;
  new (encoding?: string, options?: { fatal?: boolean; ignoreBOM?: boolean }): TextDecoder;
};

interface AbortSignal {
  readonly aborted: boolean;
  readonly reason: unknown;
  onabort: (() => void) | null;
  throwIfAborted(): void;
  addEventListener(
    type: "abort",
    listener: () => void,
    options?: { once?: boolean; signal?: AbortSignal },
  ): void;
  removeEventListener(type: "abort", listener: () => void): void;
}
/** Without `timeout`, which waits for real time. */
declare var AbortSignal: {
  prototype: AbortSignal;
  new (): AbortSignal;
  abort(reason?: unknown): AbortSignal;
  any(signals: AbortSignal[]): AbortSignal;
};

interface AbortController {
  readonly signal: AbortSignal;
  abort(reason?: unknown): void;
}
declare var AbortController: { prototype: AbortController; new (): AbortController };

declare function structuredClone<T>(
  value: T,
  options?: { transfer?: readonly ArrayBufferLike[] },
): T;
declare function queueMicrotask(callback: () => void): void;

interface ErrorConstructor {
  captureStackTrace(error: object, above?: Function): void;
}

declare function atob(base64: string): string;
declare function btoa(latin1: string): string;

type BufferEncoding =
  | "ascii"
  | "base64"
  | "base64url"
  | "binary"
  | "hex"
  | "latin1"
  | "ucs2"
  | "ucs-2"
  | "utf8"
  | "utf-8"
  | "utf16le"
  | "utf-16le";

declare namespace BufferNumbers {
  type Int = "Int" | "UInt" | "Uint";
  type Order = "BE" | "LE";
  type Fixed = `${Int}8` | `${`${Int}${16 | 32}` | "Float" | "Double"}${Order}`;
  type Big = `Big${Int}64${Order}`;
  /** `readUInt32BE`, `writeDoubleLE` and the like. */
  type Methods = Record<`read${Fixed}`, (offset?: number) => number> &
    Record<`write${Fixed}`, (value: number, offset?: number) => number> &
    Record<`read${Big}`, (offset?: number) => bigint> &
    Record<`write${Big}`, (value: bigint, offset?: number) => number> &
    Record<`read${Int}${Order}`, (offset: number, bytes: number) => number> &
    Record<`write${Int}${Order}`, (value: number, offset: number, bytes: number) => number>;
}

interface Buffer<Memory extends ArrayBufferLike = ArrayBufferLike>
  extends Uint8Array<Memory>, BufferNumbers.Methods {
  toString(encoding?: BufferEncoding, start?: number, end?: number): string;
  toJSON(): { type: "Buffer"; data: number[] };
  write(text: string, encoding?: BufferEncoding): number;
  write(text: string, offset: number, encoding?: BufferEncoding): number;
  write(text: string, offset: number, length: number, encoding?: BufferEncoding): number;
  equals(other: Uint8Array): boolean;
  compare(
    other: Uint8Array,
    otherStart?: number,
    otherEnd?: number,
    start?: number,
    end?: number,
  ): -1 | 0 | 1;
  copy(target: Uint8Array, targetStart?: number, start?: number, end?: number): number;
  /** Unlike a Uint8Array's `slice`, it does not copy. */
  slice(start?: number, end?: number): Buffer<ArrayBuffer>;
  subarray(start?: number, end?: number): Buffer<Memory>;
  fill(
    value: string | number | Uint8Array,
    start?: number,
    end?: number,
    encoding?: BufferEncoding,
  ): this;
  indexOf(value: string | number | Uint8Array, from?: number, encoding?: BufferEncoding): number;
  lastIndexOf(
    value: string | number | Uint8Array,
    from?: number,
    encoding?: BufferEncoding,
  ): number;
  includes(value: string | number | Uint8Array, from?: number, encoding?: BufferEncoding): boolean;
  swap16(): this;
  swap32(): this;
  swap64(): this;
}
declare var Buffer: {
  prototype: Buffer;
  new (size: number): Buffer<ArrayBuffer>;
  from<Memory extends ArrayBufferLike>(
    memory: Memory,
    offset?: number,
    length?: number,
  ): Buffer<Memory>;
  from(data: string | ArrayLike<number>, encoding?: BufferEncoding): Buffer<ArrayBuffer>;
  of(...bytes: number[]): Buffer<ArrayBuffer>;
  alloc(
    size: number,
    fill?: string | number | Uint8Array,
    encoding?: BufferEncoding,
  ): Buffer<ArrayBuffer>;
  /** During grading, the same as `alloc`. */
  allocUnsafe(size: number): Buffer<ArrayBuffer>;
  allocUnsafeSlow(size: number): Buffer<ArrayBuffer>;
  concat(parts: readonly Uint8Array[], length?: number): Buffer<ArrayBuffer>;
  byteLength(data: string | ArrayBufferView | ArrayBufferLike, encoding?: BufferEncoding): number;
  compare(a: Uint8Array, b: Uint8Array): -1 | 0 | 1;
  isBuffer(value: unknown): value is Buffer;
  isEncoding(name: string): name is BufferEncoding;
};

declare module "node:buffer" {
  export { atob, btoa, Buffer };
}
declare module "buffer" {
  export { atob, btoa, Buffer };
}
