/** The kinds of input that a task can forbid an operation to take. */
export const INPUT_KINDS = ["card", "price", "whole", "claim", "stock", "secret"] as const;
