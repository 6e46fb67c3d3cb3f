/**
 * The global function through which a booting service shows the simulator its variables. It is also
 * the prefix of the methods that read a class's private fields.
 */
export const VARIABLE_HOOK = "__kataVariable";
