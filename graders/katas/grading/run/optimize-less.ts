const { getBuiltinModule } = process;

/** V8 has renamed the flag since Node 20. Both values are about four times the default. */
const LATER = process.versions.node.startsWith("20.")
  ? "--interrupt-budget=300000"
  : "--invocation-count-for-turbofan=12000";
/** Fifty times the default. Optimizing Python's interpreter takes a second, which a short run never earns back. */
const WASM_LATER = "--wasm-tiering-budget=90000000";

/**
 * Makes V8 optimize later and inline less. Its compiler takes almost half of a spec worker's CPU time,
 * in other threads. That is free while a core is idle, and not worth it when every core has a worker.
 */
export function optimizeLess(): void {
  // Loaded on demand, because other runs do not need it.
  const { setFlagsFromString } = getBuiltinModule("node:v8");
  setFlagsFromString(`${LATER} ${WASM_LATER} --max-inlined-bytecode-size-cumulative=150`);
}
