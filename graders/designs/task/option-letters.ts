export const LETTERS = "abcdefghijklmnopqrstuvwxyz";
