/** At peak. It leaves room for the loss of a zone, which is one of two copies, or a third of more. */
export const TARGET_USE = 0.6;
const TARGET_USE_OF_A_PAIR = 0.48;
export const TARGET_FULLNESS = 0.8;
const MIN_MACHINES = 3;

/** How busy machines with this many copies may be at peak. */
export function targetUse(copies: number | undefined): number {
  return copies === 2 ? TARGET_USE_OF_A_PAIR : TARGET_USE;
}

/** How many stateless servers to run for a load that would keep `busy` of them fully busy. */
export function serversFor(busy: number, target: number): number {
  // Machines are whole, so a zone may hold more than a third of a few.
  const withoutZone = target <= TARGET_USE ? 1.5 * Math.ceil(busy) : 0;
  return roundUp(Math.max(MIN_MACHINES, busy / target, withoutZone));
}

/** To two digits, as a person would state it. */
export function roundUp(count: number): number {
  const step = 10 ** Math.max(0, Math.floor(Math.log10(count)) - 1);
  return Math.ceil(count / step) * step;
}
