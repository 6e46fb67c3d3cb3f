import { writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { awkwardFolder } from "./run-cli.ts";

/**
 * A PATH on which `npm pack` writes an empty tarball at once. The real one takes many seconds, and
 * makes the same tarball for every autograder, so only package.test.ts runs it, and installs the result.
 */
export function pathWithStandInNpm(): string {
  const folder = awkwardFolder();
  const script = '#!/bin/sh\n[ "$1" = pack ] && : >stand-in.tgz && echo stand-in.tgz\n';
  writeFileSync(join(folder, "npm"), script, { mode: 0o755 });
  return `${folder}${delimiter}${process.env["PATH"] ?? ""}`;
}
