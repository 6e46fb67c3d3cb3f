/** Writes frames as in RFC 6455, 5.2, and records the byte at which each event is due. */
import type * as Stub from "../../../katas/apis/websocket-frames/stub.ts";

export type Bytes = ArrayLike<number>;
type Role = Stub.ReaderOptions["role"];

export interface Frame {
  readonly fin?: boolean;
  readonly rsv?: number;
  readonly opcode: number;
  readonly payload: Bytes;
  readonly key?: Bytes | undefined;
  /** The length in the header, if it is not the payload's. */
  readonly declared?: bigint;
}

const HEX = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, "0"));
export const hex = (bytes: Uint8Array): string =>
  bytes.reduce((text, byte) => `${text} ${HEX[byte]}`, "").slice(1);
const encoder = new TextEncoder();
export const utf8 = (text: string): Uint8Array => encoder.encode(text);
export const bytesOf = (bytes: Bytes): Uint8Array => new Uint8Array(bytes);

function headerOf(frame: Frame): readonly number[] {
  const { fin = true, rsv = 0, opcode, payload, key, declared } = frame;
  const length = declared ?? BigInt(payload.length);
  const extra = length < 126n ? 0 : length < 65_536n ? 2 : 8;
  const form = extra === 0 ? Number(length) : extra === 2 ? 126 : 127;
  const big = Array.from({ length: extra }, (_, i) => {
    return Number((length >> BigInt(8 * (extra - 1 - i))) % 256n);
  });
  const [first, second] = [
    128 * Number(fin) + 16 * rsv + opcode,
    128 * Number(key !== undefined) + form,
  ];
  return [first, second, ...big, ...Array.from(key ?? [])];
}

export function frameBytes(frame: Frame): Uint8Array {
  const { payload, key } = frame;
  const header = headerOf(frame);
  const bytes = new Uint8Array(header.length + payload.length);
  bytes.set(header);
  for (let i = 0; i < payload.length; i += 1) {
    bytes[header.length + i] = key ? payload[i]! ^ key[i % 4]! : payload[i]!;
  }
  return bytes;
}

/** A payload whose pattern does not repeat every 256 bytes. */
export function counting(size: number): Uint8Array {
  const bytes = new Uint8Array(size);
  for (let i = 0; i < size; i += 1) bytes[i] = 7 * i + (i >> 8);
  return bytes;
}

/** An event, and after how many bytes it is due. */
interface Due {
  readonly at: number;
  readonly event: Stub.WsEvent;
}

/** A fault, between which bytes it has to be reported, and with which code. */
interface Fault {
  readonly codes: readonly number[];
  readonly after: number;
  readonly by: number;
}

/** What one side sends, as bytes, and what the other has to see. */
export class Stream {
  readonly #parts: Uint8Array[] = [];
  length = 0;
  readonly due: Due[] = [];
  fault: Fault | undefined;
  readonly #role: Role;
  readonly #keys: readonly Bytes[];
  readonly #encode: (frame: Frame) => Uint8Array;
  #frames = 0;

  constructor(
    { role, keys }: { readonly role: Role; readonly keys: readonly Bytes[] },
    encode: (frame: Frame) => Uint8Array = frameBytes,
  ) {
    this.#role = role;
    this.#keys = keys;
    this.#encode = encode;
  }

  /** The next frame's mask key, right or wrong for the reader's role. */
  key(isRight = true): Bytes | undefined {
    const key = this.#keys[this.#frames % this.#keys.length]!;
    return (this.#role === "server") === isRight ? key : undefined;
  }

  bytes(): Uint8Array {
    const all = new Uint8Array(this.length);
    let at = 0;
    for (const part of this.#parts) {
      all.set(part, at);
      at += part.length;
    }
    return all;
  }

  addBytes(bytes: Uint8Array): void {
    this.#parts.push(bytes);
    this.length += bytes.length;
  }

  add(frame: Frame, event?: Stub.WsEvent): this {
    this.addBytes(this.#encode({ key: this.key(), ...frame }));
    this.#frames += 1;
    if (event !== undefined) this.due.push({ at: this.length, event });
    return this;
  }

  /** A frame that must fail by the end of its header or, if `late`, of its payload. */
  addFaulty(frame: Frame, codes: readonly number[], late = false): this {
    const after = this.length;
    const whole = { key: this.key(), ...frame };
    this.add(whole);
    this.fault = { codes, after, by: late ? this.length : after + headerOf(whole).length };
    return this;
  }

  /** With a null `event`, the message is sent as text and must not be delivered. */
  addMessage(
    { content, cuts, controls }: Message,
    event: Stub.WsEvent | null = eventOf(content),
  ): this {
    const payload = payloadOf(content);
    const places = cuts.map((cut) => cut % (payload.length + 1)).sort((a, b) => a - b);
    const bounds = [0, ...places, payload.length];
    for (let i = 0; i + 1 < bounds.length; i += 1) {
      const fin = i + 2 === bounds.length;
      const opcode = i > 0 ? 0 : event?.type === "binary" ? 2 : 1;
      const part = payload.subarray(bounds[i], bounds[i + 1]);
      this.add({ fin, opcode, payload: part }, fin ? (event ?? undefined) : undefined);
      const control = fin ? undefined : controls[i];
      if (control !== undefined) this.addControl(control);
    }
    return this;
  }

  /** Repeats everything so far, until it has been sent `times` times. */
  repeat(times: number): void {
    const [bytes, due] = [this.bytes(), [...this.due]];
    for (let i = 1; i < times; i += 1) {
      for (const { at, event } of due) this.due.push({ at: this.length + at, event });
      this.addBytes(bytes);
    }
  }

  addControl({ type, data }: Control): this {
    const opcode = type === "ping" ? 9 : 10;
    return this.add({ opcode, payload: data }, { type, data: Uint8Array.from(data) });
  }
}

interface Control {
  readonly type: "ping" | "pong";
  readonly data: readonly number[];
}
export interface Message {
  /** Text, the size of a binary message, or any bytes that are meant as text. */
  readonly content: string | number | readonly number[];
  /** Where it is cut into frames, each modulo its length. */
  readonly cuts: readonly number[];
  /** One after each frame but the last. */
  readonly controls: readonly (Control | undefined)[];
}

export function payloadOf(content: Message["content"]): Uint8Array {
  if (typeof content === "number") return counting(content);
  return typeof content === "string" ? utf8(content) : bytesOf(content);
}

function eventOf(content: Message["content"]): Stub.WsEvent {
  if (typeof content === "string") return { type: "text", text: content };
  return { type: "binary", data: payloadOf(content) };
}

export const decode = (bytes: readonly number[]): string | undefined => {
  try {
    const utf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
    return utf8.decode(Uint8Array.from(bytes));
  } catch {
    return undefined;
  }
};

export const base64 = (bytes: Uint8Array): string => btoa(String.fromCodePoint(...bytes));
