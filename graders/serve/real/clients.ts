/* The build bundles these packages into this module, so that users need not install them. */
export { Redis } from "ioredis";
export { default as postgres } from "postgres";
