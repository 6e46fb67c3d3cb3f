/**
 * The global function through which a booting service shows the simulator its variables. It is also
 * the prefix of the methods that read a class's private fields.
 */
export const VARIABLE_HOOK = "__kataVariable";

/** The method through which a service in another language reports how many entries it keeps, by place. */
export const KEPT_ENTRIES = "__kataKeptEntries";
