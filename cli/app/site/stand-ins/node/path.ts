import * as path from "pathe";

export { basename, dirname, extname, isAbsolute, join, relative, resolve, sep } from "pathe";
// oxlint-disable-next-line import/no-default-export -- as `node:path` has one
export default path;
