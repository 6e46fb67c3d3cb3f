import { expect, test } from "vitest";
import { readableLine } from "./readable-line.ts";

test.each([
  ["  A->>DB: write links [ttl=1m] a copy", "  A->>DB: write links with a TTL of 1m // a copy"],
  ["A->>DB: read links [] the row %% mine", "A->>DB: read links // the row %% mine"],
  ["Q-)W: deliver [ack=after] a click", "Q-)W: deliver and ack after processing // a click"],
  ["A-->>Client: [ttl=1h] a list", "A-->>Client: cached in the browser for 1h // a list"],
  [
    "A->>DB: write runs [guard=lock, owners=one] next",
    "A->>DB: write runs with a lock [owners=one] next",
  ],
])("prints %s in phrases", (stored, readable) => expect(readableLine(stored)).toBe(readable));

test.each([
  "opt rarely [] when: the range is used up",
  "%% A->>DB: write links [ttl=1m]",
  "A->>A: [] checks the token",
  "A->>DB: INSERT INTO links",
  "API->>DB: insert orders set owner = :userId [key=caller]",
])("leaves %s as it is", (line) => expect(readableLine(line)).toBe(line));
