import type { Message, Messages } from "../../text/message.ts";

export const RULINGS = {
  "rejected-by-ruling": (): Message => ({ what: "A ruling has rejected this." }),
} satisfies Messages;
