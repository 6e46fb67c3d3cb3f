/** Maps the answer texts that version 0.5.0 stored in worksheets to today's IDs. Never reword the keys. */
const IDS: ReadonlyMap<string, string> = new Map([
  ["the caller, as the request says", "claimed-caller"],
  ["the caller, checked against the session", "verified-caller"],
  ["somebody else", "other-user"],
  ["nobody", "no-user"],
  ["a second change", "second-change"],
  ["nothing, since it sets the same value again", "same-value"],
  ["the card's number", "card-number"],
  ["a token from the payment provider", "provider-token"],
  ["the amount that the server charges", "charged-amount"],
  ["an amount that the server compares with its own", "compared-amount"],
  ["the whole file or document", "whole-content"],
  ["only one part or one change", "one-part"],
  ["a claim of the client, which the server believes", "client-claim"],
  ["a value that the server checks, or that our own service supplies", "checked-value"],
  ["the number that is left, which replaces our own count", "number-left"],
  ["the total that we may sell, from which we subtract our sales", "sellable-total"],
  ["the secret itself", "secret"],
  ["a public ID that grants no access", "public-id"],
  ["something else", "something-else"],
]);
const RECOGNIZED = /^nothing, since the server recognizes it by /;

/** The ID of an answer that version 0.5.0 has stored. Any other text is returned as it is. */
export function idOfStoredAnswer(stored: string): string {
  return IDS.get(stored) ?? stored.replace(RECOGNIZED, "recognized-by ");
}
