import { KataError } from "../../../../graders/model/index.ts";
import { isLostModule } from "../../../workspace/api/is-lost-module.ts";

/**
 * One of the site's own files. The engine reads its disk synchronously, so this blocks the worker.
 * @throws KataError `site-unreachable`
 */
export function download(address: string): string {
  return new TextDecoder().decode(downloadBytes(address));
}

/** @throws KataError `site-unreachable` */
export function downloadBytes(address: string): Uint8Array<ArrayBuffer> {
  const request = new XMLHttpRequest();
  try {
    request.open("GET", address, false);
    request.responseType = "arraybuffer";
    request.send();
    const bytes = new Uint8Array(request.response as ArrayBuffer);
    // Some hosts answer an unknown address with the first page.
    if (request.status === 200 && bytes[0] !== "<".codePointAt(0)) return bytes;
  } catch {
    // Offline, and the file is not in the cache yet.
  }
  failures += 1;
  throw new KataError("site-unreachable");
}

let failures = 0;

/**
 * Runs a task, and rejects if a download fails meanwhile. The engine takes a file that it cannot read
 * for damaged content, and would say so.
 */
export async function withDownloads<Result>(task: () => Promise<Result>): Promise<Result> {
  const before = failures;
  try {
    return await task();
  } catch (error) {
    throw failures > before || isLostModule(error) ? new KataError("site-unreachable") : error;
  }
}
