import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js";

interface Hash {
  update(text: string): Hash;
  digest(encoding: "hex"): string;
}

/** As much of `node:crypto` as grading uses. The browser's own digest is asynchronous. */
export function createHash(_algorithm: "sha256"): Hash {
  const state = sha256.create();
  const hash: Hash = {
    update(text) {
      state.update(utf8ToBytes(text));
      return hash;
    },
    digest: () => bytesToHex(state.digest()),
  };
  return hash;
}
