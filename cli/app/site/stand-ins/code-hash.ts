/** Another parser could give another hash, so the site uses only those that the export has computed. */
export function codeHash(): never {
  throw new Error("the export has no hash for this kata");
}

export { codeHash as interfaceHash };
