/**
 * Makes Node's `Buffer` safe to hand to a subject: every buffer gets memory of its own, filled with
 * zeros. Otherwise `.buffer` and `allocUnsafe` would show what else the process has held.
 */
export function containBuffer(): void {
  if (Object.getOwnPropertyDescriptor(Buffer, "poolSize")?.writable === false) return;
  const alloc = Buffer.alloc.bind(Buffer);
  const zeroed = (size: number): Buffer => alloc(size);
  const fixed = { writable: false, configurable: false };
  Object.defineProperties(Buffer, {
    // Node takes from its shared pool only what is smaller than half of this.
    poolSize: { value: 0, ...fixed },
    allocUnsafe: { value: zeroed, ...fixed },
    allocUnsafeSlow: { value: zeroed, ...fixed },
  });
}
