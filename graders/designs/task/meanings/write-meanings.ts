/** The rows of `MEANINGS` for the attributes that say how a row is written. */
export const WRITE_MEANINGS = {
  mode: {
    overwrite: {
      choice: "It replaces the whole row, as a put or an upsert does",
      label: "Overwrites the row.",
      narration: "The write replaces any row with the same primary key.",
    },
    update: { choice: "It changes some of the row's columns", label: "Updates the row." },
    insert: {
      choice: "It fails with an error, as a plain insert does",
      label: "Fails if the row exists.",
      narration: "The write fails if its primary key is taken.",
      clause: "as an insert that fails on a duplicate",
    },
    add: {
      choice: "It adds to a number in the row, such as a counter",
      label: "Adds to a number.",
    },
    merge: {
      choice: "It merges the new value with the old value",
      label: "Merges with the old value.",
    },
  },
  guard: {
    check: {
      choice: "Each request reads the row first, checks it, and then writes",
      shortChoice: "A read and a check before the write",
      label: "Relies on the earlier read.",
      narration: "{from} checks {detail}, using what it has read.",
    },
    state: {
      choice: "The write has a condition, such as “if free” or “if in stock”",
      shortChoice: "A condition in the write itself",
      label: "A conditional write.",
      narration: "As part of the write, {to} checks {detail}.",
      clause: "only if its condition still holds",
    },
    transaction: {
      choice: "Read and write share a transaction, at the default isolation",
      shortChoice: "An ordinary transaction",
      label: "In an ordinary transaction with the read.",
      narration:
        "{from} checks {detail}, using what it has read in this READ COMMITTED transaction.",
    },
    version: {
      choice: "The write names the version or token that it expects to find",
      shortChoice: "An expected version or token",
      label: "Only if the version is unchanged.",
      narration: "As part of the write, {to} checks that the row still has the expected version.",
      clause: "only if its version is unchanged",
    },
    unique: {
      choice: "The table has a unique constraint",
      shortChoice: "A unique key in the table",
      label: "A unique key refuses a second row.",
      narration: "A unique constraint covers {detail}.",
      clause: "under a unique constraint",
    },
    lock: {
      choice: "Read and write share a lock, or a serializable transaction",
      shortChoice: "A lock, or a serializable transaction",
      label: "Under a lock.",
      narration: "{from} locks {it} until its writes commit.",
      clause: "under a lock",
    },
    none: {
      choice: "The store applies the writes in order, and the last one wins",
      shortChoice: "Nothing: the last write wins",
      label: "The last write wins.",
      narration: "{to} applies such writes in the order of their arrival.",
    },
    atomic: {
      choice: "Read and write are a single command or script in the store",
      shortChoice: "One command or script in the store",
      label: "One atomic command.",
      narration: "{to} reads and changes the value in one command.",
      clause: "in one atomic command",
    },
    owner: {
      choice: "One machine makes all writes to that row, one at a time",
      shortChoice: "One machine writes that row",
      label: "Only one machine writes this row.",
      narration: "This machine is the current owner of {detail}.",
    },
  },
  key: {
    fresh: {
      choice: "An idempotency key that the server generates for each attempt",
      shortChoice: "A key that the server makes per attempt",
      label: "Each attempt gets a new ID.",
      narration: "A unique constraint covers an ID that {from} generates.",
    },
    caller: {
      choice: "An idempotency key that the client generates and sends along",
      shortChoice: "A key that the client sends",
      label: "Once for each of the client's idempotency keys.",
      narration: "A unique constraint covers the client's idempotency key.",
      clause: "under the caller's idempotency key",
    },
    lookup: {
      choice: "A read beforehand, to see whether the first attempt succeeded",
      shortChoice: "A read, to see if it already happened",
      label: "Looks for an earlier attempt first.",
      narration: "{from} tells a first attempt from a repeat by what it has read.",
    },
    row: {
      choice: "An idempotency key that is the ID of an earlier row or event",
      shortChoice: "An earlier row's or event's ID as key",
      label: "Once for each stored ID.",
      narration: "A unique constraint covers {detail}.",
      clause: "under an ID that makes a repeat harmless",
    },
    none: {
      choice: "No key: the step simply runs again",
      shortChoice: "Nothing: it runs again",
      label: "A retry does it again.",
      narration: "A unique constraint covers the row number that {to} assigns.",
    },
    offset: {
      choice: "The consumer's offset in the queue, saved in the write's transaction",
      shortChoice: "The queue offset, in the same transaction",
      label: "Saves the queue's offset in the same transaction.",
      narration: "The same transaction saves the consumer's position in the queue.",
    },
    same: {
      choice: "No key: a retry sets the same row to the same value",
      shortChoice: "Nothing: it sets the same value",
      label: "Safe to repeat.",
    },
    query: {
      choice: "No key: this call only asks for information",
      shortChoice: "Nothing: it only asks",
      label: "Only asks.",
    },
  },
  id: {
    "short-hash": {
      choice: "The first few characters of a hash",
      label: "The ID is a short hash.",
      narration: "The ID is the first seven characters of a hash.",
    },
    counter: {
      choice: "A counter or a pool of IDs that all machines share, perhaps handed out in ranges",
      shortChoice: "A counter or a pool of IDs that all machines share",
      label: "The ID comes from a shared counter.",
      narration: "The ID comes from a counter that all machines share.",
    },
    clock: {
      choice: "The current time",
      label: "The ID is the current time.",
      narration: "The ID is the current time in milliseconds.",
    },
    "short-random": {
      choice: "A few random characters",
      label: "The ID is short and random.",
      narration: "The ID is seven random characters.",
    },
    uuid: {
      choice: "A UUID, or a full-length hash",
      label: "The ID is a UUID or a long hash.",
      narration: "The ID is a random 128-bit number.",
    },
    snowflake: {
      choice: "A Snowflake ID: the time, the machine and a sequence number",
      shortChoice: "Time, machine and sequence number (Snowflake)",
      label: "The ID is a Snowflake ID.",
      narration: "The ID is a Snowflake ID (time, machine and sequence).",
    },
    "local-counter": {
      choice: "A counter that each machine keeps by itself",
      label: "The ID comes from this machine's own counter.",
      narration: "The ID comes from a counter in this machine.",
    },
    natural: {
      choice: "A value that the data already has, and that no other row shares",
      shortChoice: "A unique value that the data already has",
      label: "The ID comes from the data itself.",
    },
  },
  state: {
    done: {
      choice: "Done: whoever reads the row treats the work as finished",
      label: "Status: done.",
      narration: "{from} marks {it} as done.",
    },
    pending: {
      choice: "Pending or in progress: the row shows that there is still work to do",
      label: "Status: pending.",
      narration: "{from} marks {it} as pending.",
    },
    failed: {
      choice: "Failed: the row shows that the work did not succeed",
      label: "Status: failed.",
      narration: "{from} marks {it} as failed.",
    },
    gaps: {
      choice:
        "Any status: the job checks every row for a missing result, or redoes the work for all rows",
      label: "Checks every row.",
    },
  },
  commit: {
    separate: { choice: "No, each write commits by itself", label: "A transaction of its own." },
    together: { choice: "Yes, both commit or neither does", label: "In the same transaction." },
  },
  shard: {
    own: {
      choice: "Each row goes to the shard of its own key, and each shard decides by itself",
      label: "Each shard decides by itself.",
    },
    same: {
      choice: "Only one shard, because one value decides where all of the rows live",
      label: "Within one shard.",
    },
    global: {
      choice: "Any shards, and the store coordinates them",
      label: "The store coordinates the shards.",
      narration: "{to} checks unique constraints across all of its shards.",
    },
  },
};
