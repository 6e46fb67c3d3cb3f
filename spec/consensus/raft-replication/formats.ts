import { oneOf, type Formats } from "kata/harness";

export const formats: Formats = {
  messages: {
    requestVote: { term: Number, candidate: String, lastLogIndex: Number, lastLogTerm: Number },
    vote: { term: Number, granted: Boolean },
    appendEntries: {
      term: Number,
      leader: String,
      prevLogIndex: Number,
      prevLogTerm: Number,
      entries: [{ term: Number, command: { type: String } }],
      leaderCommit: Number,
    },
    appendReply: { term: Number, ok: Boolean, matchIndex: Number },
  },
  reply: oneOf(
    { ok: true },
    { value: oneOf(String, null) },
    { error: "not-leader", leader: oneOf(String, null) },
  ),
  outputs: { leader: { term: Number }, apply: { index: Number, command: { type: String } } },
};
