/** The global function through which a booting service shows the simulator its variables. */
export const VARIABLE_HOOK = "__kataVariable";
