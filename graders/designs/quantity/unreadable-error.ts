import { type QuantityNote, quantityNoteText } from "./quantity-notes.ts";

/** A quantity cannot be read. */
export class UnreadableError extends Error {
  override readonly name: string = "UnreadableError";
  readonly reason: QuantityNote;

  constructor(reason: QuantityNote) {
    super(quantityNoteText(reason));
    this.reason = reason;
  }
}
