import { deflateSync, inflateSync } from "node:zlib";
import { z } from "zod";
import { inflateV1Token, V1_PINS } from "./replay-token-v1.ts";
import { KataError } from "../../../model/kata-error.ts";

/** Everything needed to reproduce one counterexample. */
export interface ReplayToken {
  readonly kata: string;
  readonly specHash: string;
  readonly property: string;
  readonly seed: number;
  /** fast-check's path, or the row of a table; empty for the whole property. */
  readonly path: string;
  /** Whether the fixed examples ran first, which shifts the index in `path`. */
  readonly pins: boolean;
}

const Path = z.string().regex(/^(\d{1,7}(:\d{1,7})*)?$/);
const Fields = z.tuple([
  z.literal([1, 2]),
  z.string(),
  z.string(),
  z.string(),
  z.int(),
  Path,
  z.boolean().optional(),
]);

/** Encodes a token as base64url of zlib data, whose checksum catches typos. */
export function encodeReplayToken({
  kata,
  specHash,
  property,
  seed,
  path,
  pins,
}: ReplayToken): string {
  const json = JSON.stringify([2, kata, specHash, property, seed, path, pins]);
  return deflateSync(json, { level: 9 }).toString("base64url");
}

/** @throws KataError `bad-token` */
export function decodeReplayToken(token: string): ReplayToken {
  try {
    const limit = { maxOutputLength: 65_536 };
    const json =
      inflateV1Token(token, limit) ?? inflateSync(Buffer.from(token, "base64url"), limit);
    const [, kata, specHash, property, seed, path, pins = V1_PINS] = Fields.parse(
      JSON.parse(json.toString("utf8")),
    );
    return { kata, specHash, property, seed, path, pins };
  } catch (error) {
    throw new KataError("bad-token", { why: "it is damaged or incomplete" }, error);
  }
}
