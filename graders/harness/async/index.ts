/** `kata/harness/async`: lets specs run async functions in virtual time and in any order. */
export { Calls, type Call } from "../../kit/async/calls.ts";
export { InterleavedStore } from "../../kit/async/interleaved-store.ts";
export { Interleaving } from "../../kit/async/interleaving.ts";
export { picks } from "./picks.ts";
export { play, type Stage } from "./play.ts";
