import base62 from "sindresorhus-base62";

export const note = "@sindresorhus/base62, which has no scrambler";
export const only = ["encode-decode", "big-values"];

export const encode = (value: bigint): string => base62.encodeBigInt(value);
export const decode = (text: string): bigint => base62.decodeBigInt(text);
