import {
  type Bundle,
  CONTENTS_FILE,
  type SiteContents,
} from "../../../workspace/api/site-contents.ts";
import { download } from "./download.ts";
import { DISK } from "./memory-disk.ts";

/** Puts the exported files on the disk. A bundle is downloaded when one of its files is first read. */
export function mountContents(): SiteContents {
  const contents = JSON.parse(download(CONTENTS_FILE)) as SiteContents;
  for (const [address, paths] of Object.entries(contents.bundles)) {
    let bundle: Bundle | undefined;
    for (const path of paths) {
      let bytes: Uint8Array | undefined;
      DISK.write(path, {
        mtimeMs: 0,
        get bytes() {
          bundle ??= JSON.parse(download(address)) as Bundle;
          return (bytes ??= decode(bundle[path] ?? ""));
        },
      });
    }
  }
  return contents;
}

function decode(content: Bundle[string]): Uint8Array {
  return typeof content === "string"
    ? new TextEncoder().encode(content)
    : Buffer.from(content.base64, "base64");
}
