/** Why a quantity cannot be read. The message is shown to the user who wrote it. */
export class UnreadableError extends Error {
  override readonly name = "UnreadableError";
}
