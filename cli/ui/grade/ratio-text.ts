/** A ratio to the reference, with two decimals, or a dash if there is none. */
export function ratioText(ratio: number | undefined): string {
  return ratio === undefined ? "-" : `${ratio.toFixed(2)}x`;
}
