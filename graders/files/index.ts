/* Reading and writing files safely, on every platform. */

export { appendLine } from "./append-line.ts";
export { canonicalPath, isInside, isSamePath, withSlashes } from "./canonical-path.ts";
export { cannotWrite, describeFileError, wouldOverwrite } from "./describe-file-error.ts";
export { docsPage } from "./docs-page.ts";
export { filesUnder } from "./files-under.ts";
export { foldersUpward } from "./folders-upward.ts";
export { HASHED_LINE_ENDINGS, withCrlf, withLf } from "./line-endings.ts";
export { isFile, namesIn, statsOf } from "./look-up.ts";
export { PACKAGE_ROOT } from "./package-root.ts";
export { pathFrom } from "./path-from.ts";
export { readInput } from "./read-input.ts";
export { badEncoding, decodeFile, readTextFile } from "./read-text-file.ts";
export { render } from "./render-template.ts";
export { createFile, isMissingOrEmpty, replaceChosenFile, replaceFile } from "./replace-file.ts";
export { requireFile } from "./require-file.ts";
export { saveFile } from "./save-file.ts";
export { makeScratchFolder, removeScratchFolder } from "./scratch-folder.ts";
export { shellWord } from "./shell-word.ts";
export { readState, removeState, warnIfDamaged, writeState } from "./state-file.ts";
export { isSystemFile } from "./system-files.ts";
export { withLock } from "./with-lock.ts";
export {
  type DesignFiles,
  designTasksDir,
  findUnsafeFile,
  safeDesignFiles,
  screenDesignFiles,
} from "./screen-design-files.ts";
