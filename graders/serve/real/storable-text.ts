const MARK = "\u0001";
/** NUL and lone surrogates do not survive a server, and the mark must stay unambiguous. */
// oxlint-disable-next-line no-control-regex -- these are the characters in question
const UNSTORABLE = /[\0\u0001\p{Surrogate}]/u;

/** A value as a server can hold it. Ordinary text stays as it is, so that psql and redis-cli can show it. */
export function toStored(value: string): string {
  return UNSTORABLE.test(value) ? MARK + JSON.stringify(value) : value;
}

export function fromStored(stored: string): string {
  return stored.startsWith(MARK) ? (JSON.parse(stored.slice(1)) as string) : stored;
}
