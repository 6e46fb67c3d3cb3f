/** The kinds of input that an operation may have to do without. */
export const INPUT_KINDS = ["card", "price", "whole", "claim", "stock", "secret"] as const;
