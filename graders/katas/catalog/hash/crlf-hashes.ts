import { type LineEndings, withCrlf, withLf } from "../../../files/line-endings.ts";

const asWritten: LineEndings = (text) => text;

/** The line endings that a stored hash may reflect. Before 0.3.0, files were hashed as written. */
export const HASHED_LINE_ENDINGS: readonly LineEndings[] = [withLf, asWritten, withCrlf];
