import type { ServerUrls } from "../../../../../graders/serve/index.ts";

const PROTOCOLS = { postgres: ["postgres:", "postgresql:"], redis: ["redis:", "rediss:"] };
const EXAMPLES = {
  postgres: "postgres://user@localhost:5432/database",
  redis: "redis://localhost:6379",
};

/** How to correct a server's URL. Undefined if the URL is well formed. */
export function correctionOf(server: keyof ServerUrls, text: string): string | undefined {
  const url = URL.parse(text);
  if (/:\/\/.*:.*@/.test(text) && (url === null || hasRawPassword(url)))
    return "percent-encode special characters in the password: / is %2F, ? is %3F, # is %23, @ is %40 and % is %25";
  if (url === null || !PROTOCOLS[server].includes(url.protocol))
    return `write it like ${EXAMPLES[server]}`;
  if (server === "redis" && url.host !== "" && !/^\/?\d*$/.test(url.pathname))
    return `a Redis database is a number, as in ${EXAMPLES.redis}/1`;
  return undefined;
}

/** A raw /, ? or # ends the host early, so the @ that follows the password lands behind the host. */
function hasRawPassword({ password, pathname, hash, searchParams }: URL): boolean {
  try {
    decodeURIComponent(password);
  } catch {
    return true;
  }
  return [pathname, hash, ...searchParams.keys()].some((part) => part.includes("@"));
}
