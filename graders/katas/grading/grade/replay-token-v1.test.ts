import { deflateRawSync } from "node:zlib";
import { expect, test } from "vitest";
import { decodeReplayToken } from "./replay-token.ts";

test("a version 1 token is decoded, with the pinned examples on", () => {
  const fields = { kata: "lru-cache", specHash: "0123", property: "evicts", seed: 7, path: "3:1" };
  const json = JSON.stringify([1, ...Object.values(fields)]);
  const token = deflateRawSync(json, { level: 9 }).toString("base64url");
  expect(decodeReplayToken(token)).toEqual({ ...fields, pins: true });
});
