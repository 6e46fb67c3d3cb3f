import { readFileSync } from "node:fs";
import { decodeText, EncodingError } from "../model/decode-text.ts";
import { KataError } from "../model/kata-error.ts";

/**
 * Reads a user's text file whose size has been checked.
 * @throws KataError `bad-encoding`, or an error from the file system
 */
export function readTextFile(file: string): string {
  return decodeFile(file, readFileSync(file));
}

/** Like `decodeText`, with an error that names the file. @throws KataError `bad-encoding` */
export function decodeFile(file: string, bytes: Uint8Array): string {
  try {
    return decodeText(bytes);
  } catch (error) {
    throw error instanceof EncodingError ? badEncoding(file, error) : error;
  }
}

export function badEncoding(file: string, error: EncodingError): KataError {
  return new KataError("bad-encoding", { file, line: `${error.line}`, why: error.why }, error);
}
