import { inflateRawSync, type ZlibOptions } from "node:zlib";

/** A version 1 token has no `pins` field: the pinned examples always ran first. */
export const V1_PINS = true;

/** Inflates a version 1 token, which is raw deflate. Undefined if the token has zlib's header. */
export function inflateV1Token(token: string, options: ZlibOptions): Buffer | undefined {
  if (token.startsWith("eN")) return undefined;
  return inflateRawSync(Buffer.from(token, "base64url"), options);
}
