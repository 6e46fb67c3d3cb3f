import { oneOf, type Formats } from "kata/harness";

export const formats: Formats = {
  messages: {
    requestVote: { term: Number, candidate: String },
    vote: { term: Number, granted: Boolean },
    appendEntries: { term: Number, leader: String },
    appendReply: { term: Number, ok: Boolean },
  },
  reply: {
    term: Number,
    role: oneOf("follower", "candidate", "leader"),
    leader: oneOf(String, null),
  },
  outputs: { leader: { term: Number } },
};
