/** For the CLI, which may not import the catalog or the model. */
export { readInput } from "../catalog/read-input.ts";
export { MAX_COUNT, formatLimit } from "../model/input-limits.ts";
