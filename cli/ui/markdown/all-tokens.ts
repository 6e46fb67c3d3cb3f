import { Lexer, type MarkedToken, walkTokens } from "marked";

/** Every token of a text, nested ones included, in reading order. */
export function allTokens(markdown: string): MarkedToken[] {
  const tokens: MarkedToken[] = [];
  void walkTokens(Lexer.lex(markdown), (token) => void tokens.push(token as MarkedToken));
  return tokens;
}
