/**
 * The global function that a service asks for each of its large numbers, with the number's place in
 * the source and its value. It exists only while the simulator looks for the cap of a cache.
 */
export const NUMBER_HOOK = "__kataNumber";
