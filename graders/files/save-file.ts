import { cannotWrite } from "./describe-file-error.ts";
import { replaceFile } from "./replace-file.ts";

/** `replaceFile`, with an error for the user. @throws KataError `cannot-write` */
export function saveFile(file: string, text: string): void {
  try {
    replaceFile(file, text);
  } catch (error) {
    throw cannotWrite(file, error);
  }
}
