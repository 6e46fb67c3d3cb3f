const WHY: Readonly<Record<string, string>> = {
  EADDRINUSE: "another program listens there",
  EACCES: "it needs more rights",
};

/** Explains an error of `listen`, for the message of `port-unusable`. */
export function whyPortFails(error: unknown): string {
  const { code = "", message } = error as NodeJS.ErrnoException;
  return WHY[code] ?? message;
}
