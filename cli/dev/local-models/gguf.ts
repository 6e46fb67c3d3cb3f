/* Encodes a model in GGUF, version 3: https://github.com/ggml-org/ggml/blob/master/docs/gguf.md */

const VERSION = 3;
const ALIGNMENT_BYTES = 32;
const ARRAY_TYPE = 9;
const FLOAT_TENSOR_TYPE = 0;

/** A value of the metadata. */
export interface Value {
  readonly type: number;
  readonly bytes: Buffer;
}

export interface Tensor {
  /** The length of a row comes first. */
  readonly shape: readonly number[];
  /** Must fill a multiple of 32 bytes. */
  readonly weights: Float32Array;
}

export const uint = (value: number): Value => ({ type: 4, bytes: bytesOf(Uint32Array.of(value)) });
export const int = (value: number): Value => ({ type: 5, bytes: bytesOf(Int32Array.of(value)) });
export const float = (value: number): Value => ({
  type: 6,
  bytes: bytesOf(Float32Array.of(value)),
});
export const bool = (value: boolean): Value => ({ type: 7, bytes: Buffer.of(Number(value)) });

export function text(value: string): Value {
  return { type: 8, bytes: Buffer.concat([long(Buffer.byteLength(value)), Buffer.from(value)]) };
}

export function list(items: readonly Value[]): Value {
  const head = [uint(items[0]?.type ?? 0).bytes, long(items.length)];
  return { type: ARRAY_TYPE, bytes: Buffer.concat([...head, ...items.map((it) => it.bytes)]) };
}

export function encodeGguf(
  metadata: Readonly<Record<string, Value>>,
  tensors: Readonly<Record<string, Tensor>>,
): Buffer {
  const counts = [tensors, metadata].map((it) => long(Object.keys(it).length));
  const parts = [Buffer.from("GGUF"), uint(VERSION).bytes, ...counts];
  for (const [key, { type, bytes }] of Object.entries(metadata))
    parts.push(text(key).bytes, uint(type).bytes, bytes);
  let offset = 0;
  for (const [name, { shape, weights }] of Object.entries(tensors)) {
    parts.push(text(name).bytes, uint(shape.length).bytes, ...shape.map(long));
    parts.push(uint(FLOAT_TENSOR_TYPE).bytes, long(offset));
    offset += weights.byteLength;
  }
  const head = Buffer.concat(parts);
  const padding = Buffer.alloc(
    (ALIGNMENT_BYTES - (head.length % ALIGNMENT_BYTES)) % ALIGNMENT_BYTES,
  );
  return Buffer.concat([head, padding, ...Object.values(tensors).map((it) => bytesOf(it.weights))]);
}

function long(value: number): Buffer {
  return bytesOf(BigUint64Array.of(BigInt(value)));
}

function bytesOf({ buffer }: ArrayBufferView): Buffer {
  return Buffer.from(buffer);
}
