import { createHash } from "node:crypto";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";

/** @typedef {Record<string, readonly [stamp: string, hash: string]>} StampedHashes */

/** No step reads these. */
const NEVER_BUILT = /\.test\.ts$|\/__pycache__$|^cli\/dev\/e2e$/;

/**
 * The content hashes of files, as they were when a build looked at them. Paths are relative to the
 * root, with slashes. A file is read only if its size or its times differ from the last build's.
 */
export class FileHashes {
  /** @type {StampedHashes} */
  files = {};
  #root;
  #earlier;

  /** @param {string} root @param {StampedHashes} earlier */
  constructor(root, earlier) {
    this.#root = root;
    this.#earlier = earlier;
  }

  /** Looks at a file, or at all files of a folder. @param {string} path */
  scan(path) {
    if (NEVER_BUILT.test(path)) return;
    const file = join(this.#root, path);
    const stats = statSync(file, { throwIfNoEntry: false });
    if (stats === undefined) {
      delete this.files[path];
    } else if (stats.isDirectory()) {
      for (const name of readdirSync(file)) this.scan(`${path}/${name}`);
    } else {
      const stamp = `${stats.size} ${stats.mtimeMs} ${stats.ctimeMs}`;
      const earlier = this.#earlier[path];
      this.files[path] = earlier?.[0] === stamp ? earlier : [stamp, hashOf(readFileSync(file))];
    }
  }

  /** @param {string} folder @returns {string[]} */
  filesIn(folder) {
    const prefix = `${folder}/`;
    return Object.keys(this.files)
      .filter((file) => file.startsWith(prefix))
      .toSorted();
  }

  /** A folder's hash covers the names of its files too. @param {string} path @returns {string} */
  hashOf(path) {
    const known = this.files[path];
    if (known !== undefined) return known[1];
    const lines = this.filesIn(path).map((file) => `${file} ${this.hashOf(file)}`);
    return hashOf(lines.join("\n"));
  }
}

/** @type {(content: string | Buffer) => string} */
function hashOf(content) {
  return createHash("sha256").update(content).digest("base64url").slice(0, 16);
}
